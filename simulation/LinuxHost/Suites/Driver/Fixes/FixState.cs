namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>Whether a known failure is gone.</summary>
internal enum FixState
{
    Fixed,
    StillFails,
    CannotTell,
}
