// Menus for browsers that do not know popovers, which theme.js asks first. A menu that is open
// has the class "popped".
const proto = HTMLElement.prototype;
const close = () => document.querySelectorAll(".popped").forEach((menu) => menu.hidePopover());

proto.hidePopover = function () {
  this.dispatchEvent(Object.assign(new Event("beforetoggle"), { newState: "closed" }));
  this.classList.remove("popped");
};
proto.showPopover = function () {
  close();
  this.classList.add("popped");
};
proto.togglePopover = function () {
  const opens = !this.classList.contains("popped");
  close();
  this.classList.toggle("popped", opens);
};
proto.checkVisibility ??= function () {
  return this.getClientRects().length > 0;
};

addEventListener("click", (e) => {
  const button = e.target.closest("[popovertarget]");
  if (button) document.getElementById(button.getAttribute("popovertarget"))?.togglePopover();
  else if (!e.target.closest(".popped")) close();
});
addEventListener("keydown", (e) => {
  if (e.key !== "Escape") return;
  document.querySelector(`[popovertarget="${document.querySelector(".popped")?.id}"]`)?.focus();
  close();
});
