using System.Text.RegularExpressions;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Interprets the names of target frameworks.</summary>
internal static partial class TargetFrameworks
{
    /// <summary>The newest major version of .NET whose programs can run.</summary>
    public static int MajorMax => InstalledRuntime.LatestMajor;

    /// <summary>The frameworks of an MSBuild list that can run on Linux, from the newest to the oldest.</summary>
    public static string[] Runnable(string frameworks) =>
    [
        .. frameworks.Split(';', StringSplitOptions.TrimEntries)
            .Where(static name => VersionOf(name)?.Major <= MajorMax).OrderByDescending(VersionOf),
    ];

    /// <summary>Null for .NET Framework, .NET Standard and frameworks of one platform, such as <c>net8.0-windows</c>.</summary>
    public static Version? VersionOf(string framework) =>
        Name().Match(framework) is { Success: true, Groups: var parts } ? new Version($"{parts["major"]}.0{parts["minor"]}") : null;

    // NuGet also accepts ".net8.0", "NET8.0", "net80" and "net8".
    [GeneratedRegex(
        @"^\.?net(coreapp(?<major>[0-9]{1,2})\.(?<minor>[0-9])|(?<major>[1-9][0-9])\.(?<minor>0)|(?<major>[5-9])\.?(?<minor>0)?)(\.0)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Name();
}
