using SimGraph.Hosting.Patching;
using SimGraph.Tests.Hosting;
using Xunit;

[assembly: AssemblyFixture(typeof(PatchingFixture))]

namespace SimGraph.Tests.Hosting;

/// <summary>The private runtime that all tests share. It is created on first use, and later test runs reuse it.</summary>
public sealed class PatchingFixture
{
    private static readonly string Caches = RepositoryFiles.Find("tests", "Integration", "obj", "runtimes");

    private readonly Lazy<PrivateRuntime> _runtime = new(Create);

    /// <summary>Each build of the patcher has its own cache, so that tests never see the work of an earlier build.</summary>
    internal static string Cache { get; } = Path.Join(Caches, $"{typeof(PrivateRuntime).Module.ModuleVersionId}");

    internal PrivateRuntime Runtime => _runtime.Value;

    internal string Framework => Path.Join(Path.GetDirectoryName(Runtime.Dotnet), "shared", "Microsoft.NETCore.App", Runtime.Version);

    private static PrivateRuntime Create()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "hosting needs Linux");
        foreach (string outdated in Directory.GetDirectories(Directory.CreateDirectory(Caches).FullName).Except([Cache]))
        {
            Directory.Delete(outdated, recursive: true);
        }

        return PrivateRuntime.Ensure(static _ => { }, CancellationToken.None, Cache);
    }
}
