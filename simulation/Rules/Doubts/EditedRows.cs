using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// SimGraph has copied a row in order to reach a state that the test lacks, such as a full page. The application may prevent that state in
/// production.
/// </summary>
internal sealed class EditedRows : Doubt
{
    public override string Name => "edited-rows";

    // A number is edited only to a value that repetitions of the request itself would give it.
    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.State is { IsEdited: true, Column: null };

    public override string Condition(Breach breach, Evidence evidence) => $"{evidence.State!.Table} never has so many such rows";
}
