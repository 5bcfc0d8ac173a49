using System.Globalization;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Linearizability;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Turns Compose files and their <c>x-simgraph</c> into a <see cref="HostedSystem"/>.</summary>
internal sealed class SystemReader
{
    private const string ImageAdvice =
        $"To run an image, write its archive with 'docker save -o FOLDER/NAME.tar IMAGE', and set {ImageFinder.FoldersVariable}=FOLDER.";

    private readonly ComposeInput _input = new();
    private readonly string[] _files;
    private readonly string[]? _variableFiles;
    private readonly ComposeNode _project;
    private readonly ComposeNode _settings;
    private readonly ServiceSelection _selection;
    private readonly ProgramReader _programs;
    private readonly HostedService? _tests;
    private bool _isOfScenario;

    private SystemReader(
        IReadOnlyList<string> paths, Func<string, string?> variables, HostedService? tests, Func<string, AppModel>? appHosts,
        ImageFinder? images, ApplicationServices? application, IReadOnlyList<string>? variableFiles)
    {
        _tests = tests;
        _variableFiles = variableFiles is [_, ..] ? [.. variableFiles.Select(Path.GetFullPath)] : null;
        var option = new ComposeNode(new SourceLine("--env-file", Environment.CurrentDirectory), "env_file");
        ComposeNode? named = _variableFiles is null ? null : option.WithItems(_variableFiles.Select(file => option with { Text = file }));
        var finder = new ComposeFiles(_input, variables, named);
        _files = finder.Find(paths);

        // COMPOSE_FILE may lead to another folder. The variables that have selected the files then take precedence over that folder's.
        string folder = Path.GetDirectoryName(_files[0])!;
        bool isRedirected = Directory.Exists(paths[0]) && Path.GetRelativePath(paths[0], folder) != ".";
        var project =
            new ComposeProject(_input, folder, isRedirected ? finder.VariablesAt(paths[0]) : variables, named) { AppHosts = appHosts };
        _project = project.Read(_files);
        _files = isRedirected ? [.. paths.Select(Path.GetFullPath)] : _files;
        _settings = _project[ComposeKeys.Extension] ?? _project.Entry(ComposeKeys.Extension);
        string[] profiles = project.Variables["COMPOSE_PROFILES"]?.Split(',', StringSplitOptions.TrimEntries) ?? [];
        ComposeNode?[] replaced = tests is null ? [] : [_settings["workload"], _settings["check"]];
        var stored = new ServiceImages(images ?? new ImageFinder(variables, Console.Error.WriteLine, CancellationToken.None), _input);
        _programs = new ProgramReader(_input, project.Variables, [.. _project["services"]?.AsMapping() ?? []], stored);
        if (application is not null)
        {
            (_tests, ComposeNode[] omitted) = application.Divide(tests!, [.. _project["services"]?.AsMapping() ?? []], _programs, _input);
            replaced = [.. replaced, .. omitted];
        }

        _selection = new ServiceSelection(
            _project, [.. _settings["omit"]?.AsList() ?? [], .. replaced.OfType<ComposeNode>()], profiles, IsSideCar);
    }

    public static string[] HistoryModels => [.. WorkloadModels.All.Select(static model => model.Name)];

    /// <param name="paths">Files or folders. The default is the working folder.</param>
    /// <param name="variables">The environment variables of the process.</param>
    /// <param name="tests">Takes the place of the workload and the check, and reaches the published ports.</param>
    /// <param name="appHosts">See <see cref="ComposeProject.AppHosts"/>.</param>
    /// <param name="images">Null for a finder that reports to the console, and cannot be cancelled.</param>
    /// <param name="application">Null unless <paramref name="tests"/> is a web project, which may have a service in these files.</param>
    /// <param name="variableFiles">The files to read instead of <c>.env</c>, of which later ones override earlier ones.</param>
    /// <exception cref="UsageException">The message has the file and the line.</exception>
    public static HostedSystem Read(
        IReadOnlyList<string> paths, Func<string, string?> variables, HostedService? tests = null,
        Func<string, AppModel>? appHosts = null, ImageFinder? images = null,
        ApplicationServices? application = null, IReadOnlyList<string>? variableFiles = null) =>
        new SystemReader(paths.Count == 0 ? ["."] : paths, variables, tests, appHosts, images, application, variableFiles).Read();

    /// <summary>Reads files for a scenario of the library. They need no workload.</summary>
    /// <exception cref="UsageException">The message has the file and the line.</exception>
    public static HostedSystem ReadForScenario(IReadOnlyList<string> paths, Func<string, string?> variables) =>
        new SystemReader(paths, variables, null, null, null, null, null) { _isOfScenario = true }.Read();

    /// <summary>Reads a service that has only the keys <c>image</c>, <c>environment</c> and <c>command</c>.</summary>
    /// <exception cref="UsageException">The image is not available.</exception>
    public static HostedService ReadImage(
        string name, string image, IReadOnlyDictionary<string, string> environment, IReadOnlyList<string>? command)
    {
        var node = new ComposeNode(new SourceLine(nameof(HostedService.FromImage), "/", Number: 0), name);
        ComposeNode service = node.WithEntries(
            node.Entry("image", image),
            node.Entry("environment").WithEntries(environment.Select(one => node.Entry(one.Key, one.Value))),
            command is null ? node.Entry("command") : node.Entry("command").WithItems(command.Select(word => node.Entry("command", word))));
        (var input, ComposeNode project) = (new ComposeInput(), node.WithEntries(node.Entry("services").WithEntries(service)));
        var images = new ImageFinder(Environment.GetEnvironmentVariable, Console.Error.WriteLine, CancellationToken.None);
        ServiceProgram program =
            new ProgramReader(input, new(input, Environment.GetEnvironmentVariable), [service], new(images, input)).Read(service);
        input.Notes.ToList().ForEach(Console.Error.WriteLine);
        return program.Program is null ? throw new UsageException($"{program.Refusal}{(program.LacksImage ? $"\n{ImageAdvice}" : null)}")
            : new ServiceReader(input, project, new ServiceSelection(project, [], [], static _ => false)).Read(service, program);
    }

    private static MachineFaultKind KindOf(ComposeNode kind)
    {
        kind.AsOneOf(ScriptReader.FaultNames);
        return kind.AsEnum<MachineFaultKind>();
    }

    private static DateTimeOffset StartOf(ComposeNode start) => start.AsText() == "now" ? DateTimeOffset.UtcNow
        : DateTimeOffset.TryParseExact(
            start.Text?.Replace(' ', 'T'),
            ["yyyy-MM-ddK", "yyyy-MM-ddTHH:mmK", "yyyy-MM-ddTHH:mm:ss.FFFFFFFK"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out DateTimeOffset date) && date.UtcDateTime.Year is >= 1971 and <= 8999
            ? date : throw start.Expected("'now' or a date from 1971 to 8999, such as 2028-02-28T23:59");

    private HostedSystem Read()
    {
        string? workload = _tests?.Name ?? (_settings["workload"] is { } name ? Use(name) : null);
        workload ??= _isOfScenario ? string.Empty : null;
        string? check = _tests is null && _settings["check"] is { } checker ? Use(checker) : null;
        string[] unreliable = [.. _settings["unreliable"]?.AsList().Select(item => _selection.Find(item.AsText(), item).Key) ?? []];
        foreach (ComposeNode entry in ((string[])["replace", "upgrade"]).SelectMany(key => _settings[key]?.AsMapping() ?? []))
        {
            _selection.Find(entry.IsNull ? throw entry.Expected("a build context, a project or a program") : entry.Key, entry);
        }

        foreach (ComposeNode kept in _settings["keep"]?.AsList() ?? [])
        {
            _selection.Find(kept.AsText(), kept);
        }

        var steps = new ScriptReader(_selection, (service, program) => _programs.ReadOther(Replaced(service), program), _tests?.Name);
        HostedScript[] scripts = _settings["script"] is { } script ? steps.Read(script) : [];
        HostedService[] services = ReadServices(unreliable, hasWorkload: workload is not null);
        var system = new HostedSystem(services, workload ?? throw _settings.Error(
            $"there is no workload, which is the service whose end ends a run.\n{Advice([], hasWorkload: false)}"));
        system = WithOptions(system) with { Check = check, Scripts = scripts, Files = _files, Notes = [.. SideCarNote(), .. _input.Notes] };
        system = system with { Gaps = _input.Gaps, VariableFiles = _variableFiles, IsOfScenario = _isOfScenario };
        system = _tests is null ? system : WithTests(system, _tests);
        SystemProblems.Check(system, _project, steps.Places);
        return system;
    }

    // The history and the fault time describe the workload that the tests replace.
    private HostedSystem WithTests(HostedSystem system, HostedService tests)
    {
        HashSet<int> taken = [];
        HostedService Published(HostedService service, ComposeNode node)
        {
            PublishedPort[] ports = PortReader.Read(node);
            return Array.Find(ports, one => !taken.Add(one.Port)) is { } twice
                ? throw node["ports"]!.Error($"the port {twice.Port} is published twice") : service with { Ports = ports };
        }

        HostedService[] services = [.. system.Services.Zip(_selection.Enabled, Published), tests];
        return system with { Services = services, HistoryModel = null, FaultTime = null };
    }

    private string Use(ComposeNode name) => _selection.Use(name.AsText(), name).Key;

    // A service for which the user has chosen any setting is meant to run.
    private bool IsSideCar(ComposeNode service) =>
        (service[ComposeKeys.Extension] ?? _settings["replace"]?[service.Key] ?? _settings["upgrade"]?[service.Key]) is null
        && !Texts("keep").Concat(Texts("unreliable")).Contains(service.Key)
        && SideCars.Contains(_programs.ImageOf(service));

    private string[] SideCarNote()
    {
        ComposeNode[] services = _selection.SideCarsLeftOut;
        string names = string.Join(", ", services.Select(static service => service.Key));
        return services is [var first, ..]
            ? [$"{first.Line}: telemetry and administration are left out, unless 'keep' of '{ComposeKeys.Extension}' lists them: {names}"]
            : [];
    }

    private ComposeNode Replaced(ComposeNode service) =>
        _settings["replace"]?[service.Key] is { } program ? _programs.WithProgram(service, program) : service;

    private HostedService[] ReadServices(string[] unreliable, bool hasWorkload)
    {
        ComposeNode[] services = [.. _selection.Enabled.Select(Replaced)];
        ServiceProgram[] programs = [.. services.Select(service => _programs.Read(service))];
        string[] refused = [.. services.Where((_, index) => programs[index].Program is null).Select(static service => service.Key)];
        if (refused.Length > 0)
        {
            throw new UsageException(string.Join('\n', (string[])
            [
                $"{(refused.Length == 1 ? "a service" : $"{refused.Length} services")} cannot be simulated:",
                .. programs.Where(static one => one.Program is null).Select(static one => $"  {one.Refusal}"),
                .. programs.Any(static one => one.LacksImage) ? [ImageAdvice] : (string[])[],
                Advice(refused, hasWorkload),
            ]));
        }

        foreach ((ComposeNode service, ServiceProgram program) in services.Zip(programs))
        {
            if (_tests is null && _settings["faults"] is null && RabbitMqImage.Is(program.Program!.Root))
            {
                _input.Note(service.Line, RabbitMqImage.DescribeFaults(service.Key, unreliable.Contains(service.Key)));
            }
        }

        var reader = new ServiceReader(_input, _project, _selection);
        return
        [
            .. services.Zip(programs, (service, program) => reader.Read(service, program) with
            {
                IsUnreliable = unreliable.Contains(service.Key),
                Upgrade = _settings["upgrade"]?[service.Key] is { } upgrade ? _programs.ReadOther(service, upgrade) : null,
            }),
        ];
    }

    private string Advice(string[] refused, bool hasWorkload) => string.Join(
        '\n', new OverrideFile(_settings, _selection, new ReplacementProposals(_programs, _project.Line)).Propose(refused, hasWorkload));

    private HostedSystem WithOptions(HostedSystem system) => system with
    {
        CheckTimeout = Time("check-timeout") ?? system.CheckTimeout,
        FaultTime = Time("fault-time"),
        OutageMax = Time("outage-max"),
        Duration = Time("duration"),
        RandomFaults = _settings["faults"]?.AsList().Select(KindOf).Distinct().ToArray(),
        HistoryModel = _settings["history"]?.AsOneOf(HistoryModels),
        ForbiddenOutput = Texts("forbidden-output"),
        Environment = (_settings["environment"]?.AsMapping() ?? [])
            .Where(static variable => variable.Text is not null)
            .ToDictionary(static variable => variable.Key, static variable => variable.Text!),
        Start = _settings["start"] is { } start ? StartOf(start) : null,
        TimeZone = Checked("time-zone", static text => new RunCalendar().In(text, culture: null).TimeZone),
        Culture = Checked("culture", static text => new RunCalendar().In(timeZone: null, text).Culture),
        FindsRaces = _settings["races"]?.AsBoolean() ?? false,
        IgnoredChecks = [.. _settings["ignore"]?.AsList().Select(static check => check.AsOneOf(HostedChecks.All)).Distinct() ?? []],
        AllowedLeaks = Texts("allow-leak"),
        AllowedCalls = Texts("allow"),
    };

    private string? Checked(string key, Func<string?, string?> check)
    {
        string? text = _settings[key]?.AsText();
        try
        {
            return check(text);
        }
        catch (UsageException invalid)
        {
            throw _settings[key]!.Error(invalid.Message);
        }
    }

    private TimeSpan? Time(string key) => _settings[key] is not { } node ? null
        : node.AsDuration() is { Ticks: > 0 } time ? time : throw node.Expected("longer than 0");

    private string[] Texts(string key) => _settings[key] is not { } list ? []
        : list.AsTexts().Any(string.IsNullOrWhiteSpace) ? throw list.Error($"an item of '{key}' is empty") : [.. list.AsTexts().Distinct()];
}
