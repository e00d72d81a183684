---- MODULE Election ----
CONSTANT Server
VARIABLES matchIndex, state

StaysBehind == \A s \in Server : matchIndex[s] < 3
====
