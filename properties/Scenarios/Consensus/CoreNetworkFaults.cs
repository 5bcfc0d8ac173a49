namespace SimGraph.Properties.Consensus;

/// <summary>
/// How often the network loses a message, delivers it again, and takes one out of its turn; each from 0 to 1. A cut link loses its
/// messages, or holds them until it works again, as TCP does.
/// </summary>
internal readonly record struct CoreNetworkFaults(double Loss, double Repeat, double Reorder, bool CutLinksHold);
