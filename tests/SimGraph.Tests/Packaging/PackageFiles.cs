using System.Xml.Linq;

namespace SimGraph.Tests.Packaging;

internal static class PackageFiles
{
    public static string Sample { get; } = RepositoryFiles.Find("simulation", "samples", "LockService");

    /// <summary>The major version of the next packages. The rest of the version comes from git.</summary>
    public static string MajorVersion { get; } =
        XDocument.Load(RepositoryFiles.Find("Directory.Build.props")).Descendants("VersionPrefix").Single().Value.Split('.')[0];
}
