namespace SimGraph.Properties.Consensus;

/// <summary>
/// The probabilities, from 0 to 1, that the network loses, duplicates or reorders a message. A cut link either loses its messages or holds
/// them until it is restored, as TCP does.
/// </summary>
internal readonly record struct CoreNetworkFaults(double Loss, double Repeat, double Reorder, bool CutLinksHold);
