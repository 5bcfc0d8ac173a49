using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Chooses the framework and the configuration of a project that may have tests, and builds only those.</summary>
/// <param name="path">The full path of the project.</param>
/// <param name="options">The user's options.</param>
/// <param name="sdk">Evaluates or builds the project.</param>
internal sealed partial class TestProject(string path, BuildOptions options, Func<BuildOptions, ProjectFacts> sdk)
{
    private ProjectFacts? _facts;

    /// <summary>The projects that it references, once it has been evaluated.</summary>
    public IEnumerable<string> References => _facts?.References ?? [];

    /// <summary>Whether it has turned out to be a web application, whose tests are <c>.http</c> files.</summary>
    public bool IsApplication => UsesWebSdk && !HasTests();

    /// <summary>Some projects of tests do too.</summary>
    public bool UsesWebSdk => _facts is { IsWebApplication: true };

    private ProjectFacts Facts => _facts ??= sdk(options with { Framework = null, SkipsBuild = true });

    /// <summary>Evaluates the project, because shared files often add the packages.</summary>
    /// <exception cref="UsageException">The project is missing, or seems to have tests but cannot be loaded.</exception>
    public bool HasTests()
    {
        bool seemsSo = !File.Exists(path) || Hint().IsMatch(Path.GetFileName(path)) || LinesOf(path).Any(Hint().IsMatch);
        try
        {
            // The packages can depend on the framework.
            return HasTests(Facts) || (seemsSo && Facts.NeedsFramework && Facts.Runnable is [var newest, ..]
                && HasTests(sdk(options with { Framework = newest, SkipsBuild = true })));
        }
        catch (UsageException e) when (!seemsSo && !e.Message.Contains("global.json", StringComparison.Ordinal))
        {
            // Solutions often include applications that only Visual Studio can load.
            return false;
        }
    }

    /// <exception cref="UsageException">The project cannot run here, does not build, or has not been built.</exception>
    public BuiltTests Build(Action<string> progress)
    {
        string[] frameworks = Frameworks();
        if (options.SkipsBuild)
        {
            return FindBuilt(frameworks);
        }

        progress($"Building {path} for {frameworks[0]}");
        try
        {
            return Run(options, frameworks[0]);
        }
        catch (UsageException e) when (options.Configuration is null && !e.Message.Contains(" error NU1", StringComparison.Ordinal))
        {
            // "dotnet test" builds Debug, and Release may need a signing key or have stricter warnings. Both restore the same packages.
            progress($"Building it in {BuildOptions.Debug}, because {BuildOptions.Release} fails");
            return Run(options with { Configuration = BuildOptions.Debug }, frameworks[0]);
        }
    }

    private static string[] LinesOf(string file) => File.Exists(file) ? File.ReadAllLines(file) : [];

    [GeneratedRegex(@"Test|\btests?\b|Specs?\b|[XxNT][Uu]nit")]
    private static partial Regex Hint();

    // Libraries of test utilities refer to parts of a framework, such as xunit.assert, and have no tests.
    [GeneratedRegex(
        @"^\s*(xunit(\.v3(\.mtp\S*)?)?|NUnit|MSTest|TUnit(\.Engine)?|Microsoft\.NET\.Test\.Sdk|\S*TestAdapter)(\s|$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TestPackage();

    // Paket adds its packages only during a restore.
    private bool HasTests(ProjectFacts facts) => facts.IsTestProject
        ?? facts.Packages.Concat(LinesOf(Path.Join(Path.GetDirectoryName(path), "paket.references"))).Any(TestPackage().IsMatch);

    private string[] Frameworks()
    {
        string[] runnable = Facts.Runnable;
        if (runnable is [])
        {
            throw new UsageException($"{path} is for {Facts.Frameworks}, which .NET {TargetFrameworks.MajorMax} on Linux cannot run");
        }

        bool IsChosen(string name) => options.Framework is null || options.Framework == name
            || (TargetFrameworks.VersionOf(name) is { } version && version == TargetFrameworks.VersionOf(options.Framework));
        return Array.FindAll(runnable, IsChosen) is [_, ..] chosen ? chosen
            : throw new UsageException($"{path} can run for {string.Join(", ", runnable)}, but not for {options.Framework}");
    }

    private BuiltTests FindBuilt(string[] frameworks)
    {
        string[] configurations = options.Configuration is { } given ? [given] : [BuildOptions.Release, BuildOptions.Debug];
        BuiltTests? Latest(string framework) => configurations.Select(name => Run(options with { Configuration = name }, framework))
            .Where(static built => File.Exists(built.Assembly)).MaxBy(static built => LastChangeBeside(built.Assembly));
        return frameworks.Select(Latest).FirstOrDefault(static built => built is not null) ?? throw new UsageException(
            $"{path} has not been built in {string.Join(" or ", configurations)} for {string.Join(" or ", frameworks)}; omit --no-build");
    }

    // A change of the code under test need not change the test assembly.
    private static DateTime LastChangeBeside(string assembly) =>
        Directory.GetFiles(Path.GetDirectoryName(assembly)!, "*.dll").Append(assembly).Max(File.GetLastWriteTimeUtc);

    private BuiltTests Run(BuildOptions chosen, string framework)
    {
        ProjectFacts facts = sdk(chosen with { Framework = Facts.NeedsFramework ? framework : null });
        return new BuiltTests(path, facts.Assembly ?? throw new UsageException($"{path} builds no assembly"))
        {
            Options = chosen,
            KeptFolder = IsApplication ? Path.GetDirectoryName(path) : null,
            SettingsFile = facts.SettingsFile is { } file ? Path.GetFullPath(file, Path.GetDirectoryName(path)!) : null,
        };
    }
}
