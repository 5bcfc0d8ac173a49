namespace SimGraph.Properties.Linearizability;

[Obsolete(HistoryModels.Advice)]
public enum Verdict
{
    Linearizable,
    NotLinearizable,
    Unknown,
}
