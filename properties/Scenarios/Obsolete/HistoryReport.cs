namespace SimGraph.Properties.Linearizability;

[Obsolete(HistoryModels.Advice)]
public sealed record HistoryReport(Verdict Verdict, int Operations, int Partitions, long States, string? Explanation, string? Picture);
