// The test loads the Compose files again instead of repeating the recorded system, so a repair in those files also makes it pass.
//
// A test that shrink --test writes looks for its Compose files in the folders above its assembly. Its paths start at the root of the Git
// repository, or else at the nearest folder that contains the test and those files.

using System.Globalization;
using System.Security;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting;

/// <summary>Writes an xunit test that replays a failure with the public API, and passes once the defect is repaired.</summary>
internal sealed class HostedTest
{
    private const int Body = 8;

    private readonly TypeNames _types = new(typeof(HostedWorld));
    private readonly PlanCode _code;
    private readonly HostedPlan _options;
    private readonly HostedCase _case;
    private readonly HostedCommand[] _machines;
    private readonly string[] _files;
    private readonly string _root;

    /// <param name="failing">A case whose plan <see cref="Supports"/> accepts.</param>
    /// <param name="folder">The full path of the folder for the test's file.</param>
    public HostedTest(FailingCase failing, string folder)
    {
        var plan = (HostedPlan)failing.Plan;
        _code = new PlanCode(_types);
        _options = PlanOptions.Of(new PlanSecrets([plan]).Conceal(plan));
        _case = HostedCase.Of(failing.Seed, plan);
        _files = [.. plan.System.Files];

        // The working folder of a test is not that of the command.
        _machines = [.. _options.Machines.Select(HostedCommandText.Parse)
            .Select(static command => command with { WorkingFolder = command.WorkingFolder ?? Environment.CurrentDirectory })];
        _root = RootOf([folder, .. _files, .. _machines.SelectMany(static one => (string[])[one.Program, one.WorkingFolder!])]);
    }

    /// <summary>Whether the plan comes from Compose files or from a list of machines.</summary>
    public static bool Supports(HostedPlan plan) => plan.System is { Files: not [] } or { Rules.ListsMachines: true };

    /// <summary>Returns the case as a C# expression.</summary>
    public static string CaseOf(FailingCase failing) =>
        new PlanCode(new TypeNames()).Write(HostedCase.Of(failing.Seed, (HostedPlan)failing.Plan), indent: 0);

    /// <param name="violation">The violation that the case produces.</param>
    /// <param name="name">The name of the test class.</param>
    public string Write(Violation violation, string name)
    {
        string world = string.Join($"\n{new string(' ', Body)}", WorldStatements());
        string failure = _code.Write(_case, Body);
        IEnumerable<string> namespaces = _types.Namespaces.Append("Xunit").Order(StringComparer.Ordinal);
        string usings = string.Concat(namespaces.Select(static one => $"using {one};\n"));
        return $$"""
            {{usings}}
            namespace SimGraph.Regressions;

            /// <summary>{{SummaryOf(violation)}}</summary>
            public sealed class {{name}}
            {
                [Fact]
                public async Task Nothing_is_violated()
                {
                    string root = FindFolderWith({{Relative(_files.FirstOrDefault() ?? _machines[0].Program)}});
                    {{world}}
                    var failure = {{failure}};
                    await world.ReplayAsync(failure, CancellationToken.None);
                }

                // Searches upwards from the test's assembly, so the test works in every clone.
                private static string FindFolderWith(string path)
                {
                    string? folder = AppContext.BaseDirectory;
                    while (folder is not null && !Path.Exists(Path.Join(folder, path)))
                    {
                        folder = Path.GetDirectoryName(folder);
                    }

                    return folder ?? throw new FileNotFoundException($"No folder above {AppContext.BaseDirectory} contains {path}.");
                }
            }

            """;
    }

    private static string SummaryOf(Violation violation) =>
        SecurityElement.Escape(SafeText.Of($"{violation.Name}: {violation.Message}").Split('\n')[0]);

    // The root of a repository lets the user move the test to any project in it.
    private static string RootOf(string[] paths)
    {
        List<string> shared = [];
        for (string? folder = Path.TrimEndingDirectorySeparator(paths[0]); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            if (Array.TrueForAll(paths, path => Path.GetRelativePath(folder, path).Split('/')[0] != ".."))
            {
                shared.Add(folder);
            }
        }

        return shared.Find(static folder => Path.Exists(Path.Join(folder, ".git"))) ?? shared[0];
    }

    private IEnumerable<string> WorldStatements()
    {
        if (_files.Length > 0)
        {
            string start = _files.Length == 1 ? string.Empty : $"\n{new string(' ', Body)}    ";
            yield return $"var system = HostedSystem.Load({string.Join(',', _files.Select(file => start + PathOf(file)))});";
        }

        if (_files.Length > 0 && _options.Unreliable.Count > 0)
        {
            string names = string.Join(" or ", _options.Unreliable.Select(Code));
            yield return $"var services = system.Services.Select(one => one.Name is {names} ? one with {{ IsUnreliable = true }} : one);";
            yield return "system = system with { Services = [.. services] };";
        }

        string initializer = string.Join(", ", Settings()) is [_, ..] settings ? $" {{ {settings} }}" : string.Empty;
        yield return $"var world = new HostedWorld({(_files.Length > 0 ? "system" : null)}){initializer};";
        foreach (HostedCommand machine in _machines)
        {
            string unreliable = _options.Unreliable.Contains(machine.Machine) ? ", isUnreliable: true" : string.Empty;
            yield return $"world.Add({Code(machine.Machine)}, {ProgramOf(machine)}{unreliable});";
        }
    }

    private IEnumerable<string> Settings()
    {
        (string Name, bool IsSet, string Value)[] settings =
        [
            (nameof(HostedWorld.ChecksLeaks), _options.ChecksLeaks, "true"),
            (nameof(HostedWorld.FindsRaces), _options.FindsRaces, "true"),
            (nameof(HostedWorld.AllowedLeaks), _options.AllowedLeaks is not [], Code(_options.AllowedLeaks.ToArray())),
            (nameof(HostedWorld.IgnoredChecks), _options.IgnoredChecks is not [], Code(_options.IgnoredChecks.ToArray())),
            (nameof(HostedWorld.AllowedCalls), _options.AllowedCalls is not [], Code(_options.AllowedCalls.ToArray())),
            (nameof(HostedWorld.HistoryModel), _options.HistoryModel is not null, Code(_options.HistoryModel)),
            (nameof(HostedWorld.RunLimit), _options.RunTimeout != new HostedPlan().RunTimeout, Code(_options.RunTimeout)),
            (nameof(HostedWorld.Duration), _options.Calendar.Duration is not null, Code(_options.Calendar.Duration)),
            (nameof(HostedWorld.TimeZone), _options.Calendar.TimeZone is not null, Code(_options.Calendar.TimeZone)),
            (nameof(HostedWorld.Culture), _options.Calendar.Culture is not null, Code(_options.Calendar.Culture)),
            (nameof(HostedWorld.Start), _options.Calendar.ChosenStart is not null, _options.Calendar.Start().ToString(
                "'new DateTimeOffset('yyyy, M, d, H, m, s', TimeSpan.Zero)'", CultureInfo.InvariantCulture)),
        ];
        return settings.Where(static setting => setting.IsSet).Select(static setting => $"{setting.Name} = {setting.Value}");
    }

    private string ProgramOf(HostedCommand command)
    {
        IEnumerable<string> variables = command.Variables.Select(static text => text.Split('=', 2))
            .Select(variable => $"[{Code(variable[0])}] = {SettingOf(variable[1])}");
        string environment = command.Variables is [] ? string.Empty
            : $", Environment = new Dictionary<string, string> {{ {string.Join(", ", variables)} }}";
        return $"new HostedProgram({string.Join(", ", command.Arguments.Select(SettingOf).Prepend(PathOf(command.Program)))}) "
            + $"{{ WorkingFolder = {PathOf(command.WorkingFolder!)}{environment} }}";
    }

    private string SettingOf(string text)
    {
        if (PlanSecrets.Reference.Match(text) is not { Success: true, Index: var start, Groups: [_, { Value: var name }, _] })
        {
            return Code(text);
        }

        return (start > 0 ? $"{Code(text[..start])} + " : null) + $"(Environment.GetEnvironmentVariable({Code(name)}) "
            + $"?? throw new InvalidOperationException({Code($"Set the variable {name}.")}))";
    }

    private string PathOf(string path) => path == _root ? "root" : $"Path.Join(root, {Relative(path)})";

    private string Relative(string path) => Code(Path.GetRelativePath(_root, path));

    private string Code(object? value) => _code.Write(value, Body);
}
