namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Where an assembly comes from, which decides how much of it is rewritten.</summary>
internal enum Origin
{
    /// <summary>The shared framework, whose static fields are mostly caches that all processes can share.</summary>
    Framework,

    /// <summary>A package that belongs to .NET. Like the framework, it is never preempted.</summary>
    PackageOfDotNet,

    /// <summary>A project of the user, or any other package.</summary>
    Program,

    /// <summary>The test assembly.</summary>
    Tests,
}
