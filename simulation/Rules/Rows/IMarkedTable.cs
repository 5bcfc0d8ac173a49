namespace SimGraph.Rules.Rows;

/// <summary>A table with its rows at the mark. A new instance counts as empty at the mark.</summary>
internal interface IMarkedTable<in TSelf>
{
    TableLayout Layout { get; }

    /// <summary>Takes over the mark of the table that had this name before a change of the schema. Returns false if it is lost.</summary>
    bool TryContinue(TSelf earlier);
}
