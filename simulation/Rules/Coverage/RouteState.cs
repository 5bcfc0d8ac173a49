namespace SimGraph.Rules.Coverage;

/// <summary>How much the absence of a finding says about a route.</summary>
internal enum RouteState
{
    Checked,
    PartlyChecked,
    NotReached,
}
