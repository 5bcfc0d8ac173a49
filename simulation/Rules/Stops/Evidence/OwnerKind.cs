namespace SimGraph.Rules.Stops.Evidence;

/// <summary>What has started some work, and should have ended it.</summary>
internal enum OwnerKind
{
    /// <summary>An object with a stop, such as a client with <c>DisposeAsync</c>.</summary>
    Object,

    /// <summary>A generic host. It owns the work of its requests and services that has no nearer owner.</summary>
    Host,

    /// <summary>A test, whose stop is its end.</summary>
    Test,

    /// <summary>A program, whose stop is the end of its <c>Main</c>.</summary>
    Program,
}
