package interleave.ozone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Layout;
import org.apache.log4j.Level;
import org.apache.log4j.LogManager;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.apache.log4j.spi.LoggingEvent;

/** Writes Ozone's log in its stock pattern, with a folder for each run and a file for each node. */
final class Logs extends AppenderSkeleton {
  /** The node for which a thread works. Threads inherit it. */
  static final InheritableThreadLocal<String> NODE = new InheritableThreadLocal<>();
  private static final Layout STOCK = new PatternLayout("%d{ISO8601} [%t] %p %c: %m%n");
  private static final Pattern OM = Pattern.compile("om\\d");
  private static volatile String run = "";

  private final Path folder;

  private Logs(Path folder) {
    this.folder = folder;
  }

  /** Begins to log into a folder. Without one, only errors are logged, to the standard error. */
  static void start(Path folder) {
    LogManager.resetConfiguration();
    Logger.getRootLogger().setLevel(folder == null ? Level.ERROR : Level.INFO);
    Logger.getRootLogger().addAppender(folder == null ? new WriterAppender(STOCK, System.err) : new Logs(folder));
  }

  static void beginRun(String name) {
    run = name;
  }

  @Override
  protected void append(LoggingEvent e) {
    // The OMs of a ring share some threads. There a line begins with the name of its OM.
    Matcher thread = OM.matcher(e.getThreadName());
    Matcher word = OM.matcher(String.valueOf(e.getRenderedMessage()));
    String node = thread.find() ? thread.group() : word.lookingAt() ? word.group() : Objects.toString(NODE.get(), "other");
    String[] trace = e.getThrowableStrRep();
    try {
      Files.writeString(Files.createDirectories(folder.resolve(run)).resolve(node + ".log"),
          STOCK.format(e) + (trace == null ? "" : String.join("\n", trace) + "\n"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() { }

  @Override
  public boolean requiresLayout() {
    return false;
  }
}
