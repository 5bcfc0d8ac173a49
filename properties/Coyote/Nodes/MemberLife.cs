namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>How far a node has started or stopped.</summary>
internal enum MemberLife
{
    Stopped,
    Starting,
    Running,
    Stopping,
}
