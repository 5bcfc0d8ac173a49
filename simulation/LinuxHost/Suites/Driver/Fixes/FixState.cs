namespace SimGraph.Hosting.Testing.Driver.Fixes;

/// <summary>Whether a known failure is gone.</summary>
internal enum FixState
{
    Fixed,
    StillFails,
    CannotTell,
}
