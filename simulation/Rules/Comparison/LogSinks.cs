using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Comparison;

/// <summary>Recognizes the table of a log sink, whose rows depend on the moment of its latest batch.</summary>
internal static class LogSinks
{
    /// <summary>Whether background work only appends to a table, beside the real effect, and nothing uses its rows.</summary>
    public static bool IsLog(string table, Expectation expected)
    {
        bool mayBePurpose = !expected.IsQuery && expected.Once.IsEmpty;
        return !mayBePurpose && expected.Includes(outcome => outcome.Calls.Any(Appends))
            && !expected.Includes(outcome => outcome.Calls.Any(Uses) || outcome.Rows.Any(IsData));

        bool Appends(ObservedCall call) => call.Owner == CallOwners.Background && TableNames.IsWritten(table, call);

        bool Uses(ObservedCall call) => TableNames.IsRead(table, call) || (TableNames.IsWritten(table, call) && !Appends(call));

        bool IsData(RowChange row) => row.Table == table && (row.Kind != RowChangeKind.Inserted || row.IsReferenced);
    }
}
