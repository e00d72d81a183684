package interleave.ozone;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.InetAddress;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.scaffold.TypeValidation;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;

/** Runs code of a driver at the entry and the exit of Ozone's methods. Hooks are set first, and then attached. */
public final class Hooks {
  /** One call of a method with a hook. */
  public static final class Call {
    /** What the method returns. A hook sets it for a call that it skips. */
    public Object result;
    /** Whether the body of the method is left out. */
    public volatile boolean isSkipped;
    final Object self;
    final Object[] args;
    Throwable thrown;
    volatile boolean hasReturned;

    Call(Object self, Object... args) {
      this.self = self;
      this.args = args;
    }

    void answer(Object value) {
      result = value;
      isSkipped = true;
    }
  }

  private static final Map<String, Consumer<Call>> BEFORE = new ConcurrentHashMap<>();
  private static final Map<String, Consumer<Call>> AFTER = new ConcurrentHashMap<>();
  private static final Map<String, AsmVisitorWrapper> CHANGES = new ConcurrentHashMap<>();
  private static final Set<String> IDLE = ConcurrentHashMap.newKeySet();
  private static final Advice AROUND = Advice.to(Around.class);

  private Hooks() { }

  /** Sets the hook at the entry of the methods with a name, given as "package.Class.method". */
  static void before(String method, Consumer<Call> hook) {
    set(BEFORE, "before ", method, hook);
  }

  /** Sets the hook at their exit. */
  static void after(String method, Consumer<Call> hook) {
    set(AFTER, "after ", method, hook);
  }

  private static void set(Map<String, Consumer<Call>> hooks, String place, String method, Consumer<Call> hook) {
    if (!exists(method) || hooks.containsKey(method)) {
      throw new IllegalArgumentException(method + " is not in these jars, or has such a hook already");
    }
    if (!BEFORE.containsKey(method) && !AFTER.containsKey(method)) {
      CHANGES.merge(typeOf(method), AROUND.on(named(method)), (a, b) -> new AsmVisitorWrapper.Compound(a, b));
    }
    String name = place + method;
    IDLE.add(name);
    hooks.put(method, call -> {
      IDLE.remove(name);
      hook.accept(call);
    });
  }

  /** Reports whether the jars have a method. */
  static boolean exists(String method) {
    TypePool.Resolution type = TypePool.Default.ofSystemLoader().describe(typeOf(method));
    return type.isResolved() && !type.resolve().getDeclaredMethods().filter(named(method)).isEmpty();
  }

  private static String typeOf(String method) {
    return method.substring(0, method.lastIndexOf('.'));
  }

  private static ElementMatcher<MethodDescription> named(String method) {
    return ElementMatchers.named(method.substring(method.lastIndexOf('.') + 1));
  }

  /**
   * Puts the hooks into their classes, which it loads for that. It cannot wait until they are needed: the JVM
   * does not transform a class that is first loaded within another transformation, such as one of Mockito.
   */
  static void attach() throws ClassNotFoundException, UnmodifiableClassException {
    CHANGES.put("sun.nio.ch.Net", Advice.to(Loopback.class).on(ElementMatchers.named("bind").and(ElementMatchers.takesArguments(4))));
    List<Class<?>> types = new ArrayList<>();
    for (String type : CHANGES.keySet()) {
      types.add(Class.forName(type, false, ClassLoader.getSystemClassLoader()));
    }
    Instrumentation jvm = ByteBuddyAgent.getInstrumentation();
    jvm.addTransformer(new ClassFileTransformer() {
      @Override
      public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        return old != null && types.contains(old) ? change(old.getName(), bytes) : null;
      }
    }, true);
    jvm.retransformClasses(types.toArray(Class<?>[]::new));
  }

  /** Returns the hooks that have not fired yet. */
  static List<String> idle() {
    return IDLE.stream().sorted().toList();
  }

  private static byte[] change(String type, byte[] bytes) {
    ClassFileLocator files = new ClassFileLocator.Compound(
        ClassFileLocator.Simple.of(type, bytes), ClassFileLocator.ForClassLoader.ofSystemLoader());
    try {
      return new ByteBuddy().with(TypeValidation.DISABLED).with(Implementation.Context.Disabled.Factory.INSTANCE)
          .decorate(TypePool.Default.WithLazyResolution.of(files).describe(type).resolve(), files)
          .visit(CHANGES.get(type)).make().getBytes();
    } catch (RuntimeException e) {
      e.printStackTrace(); // The JVM would drop the exception, and go on without the hook.
      Runtime.getRuntime().halt(1);
      throw e;
    }
  }

  /** Runs the hook at an entry. It is public for the code that is copied into Ozone's classes. */
  public static Call enter(String method, Object self, Object[] args) {
    Call call = new Call(self, args);
    BEFORE.getOrDefault(method, c -> { }).accept(call);
    return call;
  }

  /** Runs the hook at an exit. */
  public static void exit(String method, Call call, Object result, Throwable thrown) {
    if (!call.isSkipped) {
      call.result = result;
      call.thrown = thrown;
      AFTER.getOrDefault(method, c -> { }).accept(call);
    }
    call.hasReturned = true;
  }

  /** The code that is copied around a method with a hook. */
  private static final class Around {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean onEnter(@Advice.Origin("#t.#m") String method, @Advice.This(optional = true) Object self,
        @Advice.AllArguments Object[] args, @Advice.Local("call") Call call) {
      call = enter(method, self, args);
      return call.isSkipped;
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void onExit(@Advice.Origin("#t.#m") String method, @Advice.Local("call") Call call, @Advice.Thrown Throwable thrown,
        @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object result) {
      exit(method, call, result, thrown);
      if (call.isSkipped) {
        result = call.result;
      }
    }
  }

  /** Binds every socket of the JVM to loopback that would be bound to all addresses. */
  private static final class Loopback {
    @Advice.OnMethodEnter
    static void onEnter(@Advice.Argument(value = 2, readOnly = false) InetAddress address) {
      if (address.isAnyLocalAddress()) {
        address = InetAddress.getLoopbackAddress();
      }
    }
  }
}
