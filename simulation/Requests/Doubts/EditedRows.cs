using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// SimGraph has changed or copied a row in order to reach a state that the test lacks, such as a low balance. The application may prevent
/// that state in production.
/// </summary>
internal sealed class EditedRows : Doubt
{
    public override string Name => "edited-rows";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.State is { IsEdited: true };

    public override string Condition(Breach breach, Evidence evidence) => evidence.State is { Column: { } column } state
            ? $"{state.Table}.{column} never reaches {state.Value}"
            : $"{evidence.State!.Table} never has so many such rows";
}
