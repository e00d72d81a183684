---- MODULE Tally ----
\* The property of tally.out. The actions are left out.
CONSTANT Node
VARIABLES yesMessages, messages, phase

HasDecided(n) == phase[n] = "decided"

Undecided ==
    \A n \in Node : yesMessages[n] = {} \/ ~HasDecided(n)
====
