using System.CommandLine;
using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Soak.Commands.Tests;

/// <summary>The options for the build that <c>simgraph test</c> shares with <c>dotnet test</c>.</summary>
internal sealed class TestBuildArguments
{
    private readonly Option<string?> _configuration = new("--configuration", "-c")
    {
        Description = "The configuration to build. Default: Release, or Debug if only that builds.",
        HelpName = "NAME",
    };

    private readonly Option<string?> _framework = new("--framework", "-f")
    {
        Description = "The target framework to build. Default: the newest of each project that can run.",
        HelpName = "NAME",
    };

    private readonly Option<string[]> _properties = new("--property", "-p", "/p", "-property")
    {
        Description = "An MSBuild property, as in -p:NAME=VALUE. Repeat it for more.",
        HelpName = "NAME=VALUE",
    };

    private readonly Option<bool> _noBuild = new("--no-build") { Description = "Use the existing build; without -c, the latest one." };
    private readonly Option<bool> _noRestore = new("--no-restore") { Description = "Build without restoring packages." };

    // Scripts pass these to "dotnet test". They have no effect, because a build prints only its errors.
    private readonly Option<string?> _verbosity = new("--verbosity", "-v") { Hidden = true };
    private readonly Option<bool> _noLogo = new("--nologo") { Hidden = true };

    public IEnumerable<Option> Options => [_configuration, _framework, _properties, _noBuild, _noRestore, _verbosity, _noLogo];

    /// <exception cref="UsageException">A property is malformed.</exception>
    public BuildOptions OptionsOf(ParseResult parsed)
    {
        string[] properties = parsed.GetValue(_properties) ?? [];
        if (Array.Find(properties, static text => text.Split('=', 2) is not [[_, ..], _]) is { } malformed)
        {
            throw new UsageException($"-p: '{malformed}' is not NAME=VALUE");
        }

        return new BuildOptions
        {
            Configuration = parsed.GetValue(_configuration) ?? properties.SelectMany(static text => text.Split(';'))
                .LastOrDefault(static text => text.StartsWith("Configuration=", StringComparison.OrdinalIgnoreCase))?.Split('=')[1],
            Framework = parsed.GetValue(_framework),
            Properties = properties,
            SkipsBuild = parsed.GetValue(_noBuild),
            SkipsRestore = parsed.GetValue(_noRestore),
        };
    }
}
