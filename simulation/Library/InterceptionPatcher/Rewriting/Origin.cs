namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Where an assembly comes from, which decides how much of it is rewritten.</summary>
internal enum Origin
{
    /// <summary>The shared framework, whose static fields are mostly caches that all processes can share.</summary>
    Framework,

    /// <summary>A package that belongs to .NET. Like the framework, it is never preempted.</summary>
    PackageOfDotNet,

    /// <summary>Any other package, or an assembly that the test project lets all processes share.</summary>
    Program,

    /// <summary>A project of the user, or a package that the test project names. It also reports its plain accesses.</summary>
    UnderTest,

    /// <summary>The test assembly.</summary>
    Tests,
}
