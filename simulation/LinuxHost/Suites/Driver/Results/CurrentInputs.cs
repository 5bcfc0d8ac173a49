using System.Collections;
using System.Collections.Concurrent;
using Mono.Cecil;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>Hashes what runs of one test assembly depend on, as it is during this command. Thread-safe.</summary>
internal sealed class CurrentInputs
{
    // These describe one terminal or one job of GitHub Actions, and so differ in each command.
    private static readonly string[] SessionVariables =
    [
        "_", "PWD", "OLDPWD", "SHLVL", "HOSTNAME", "WINDOWID", "GPG_TTY", "TMUX", "TMUX_PANE", "WT_SESSION", "WSL_INTEROP",
        "INVOCATION_ID", "JOURNAL_STREAM", "SYSTEMD_EXEC_PID", "ImageVersion",
    ];

    private static readonly string[] SessionPrefixes =
        ["GITHUB_", "RUNNER_", "ACTIONS_", "SSH_", "XDG_SESSION_", "VSCODE_", "GNOME_TERMINAL_"];

    // WebApplicationFactory finds the folder of an application in this file, by the full name of its assembly.
    private const string ContentRoots = "MvcTestingAppManifest.json";

    private readonly ConcurrentDictionary<string, string> _files = new(StringComparer.Ordinal);
    private readonly Lazy<string> _middleware;
    private readonly HashSet<string> _satellites;

    /// <param name="assembly">The test assembly.</param>
    /// <param name="own">The user's assemblies beside it.</param>
    /// <param name="tests">The names of its tests.</param>
    /// <param name="variables">The environment variables, which the tests inherit.</param>
    public CurrentInputs(string assembly, IReadOnlyList<ModuleDefinition> own, IReadOnlySet<string> tests, IDictionary variables)
    {
        Assembly = assembly;
        _satellites = [.. own.Select(static module => $"{module.Assembly.Name.Name}.resources.dll")];
        Code = new CodeHashes(own, tests);
        foreach (string path in own.Select(static module => module.FileName))
        {
            _files[path] = _files[Path.ChangeExtension(path, ".pdb")] = "hashed by method";
        }

        // The manifests also have the versions of the user's projects. The runtime only takes the paths of the assemblies from them.
        foreach (string manifest in Directory.GetFiles(Path.GetDirectoryName(assembly)!, "*.deps.json"))
        {
            _files[manifest] =
                string.Concat(File.ReadLines(manifest).Where(static line => line.Contains(".dll\"", StringComparison.Ordinal)));
        }

        IEnumerable<NamedInput> settings = variables.Keys.Cast<string>().Where(static name => !IsOfSession(name))
            .Order(StringComparer.Ordinal).Select(name => new NamedInput($"the variable {name}", $"{variables[name]}"));
        IEnumerable<NamedInput> packages =
            RunInputs.RuntimeFilesOf(assembly).Order(StringComparer.Ordinal).Select(static path => new NamedInput(NameOf(path), path));
        Shared = [.. settings, .. packages, .. Code.Declarations];
        SharedHash = Simulator + NamedInput.HashOf(Shared);
        _middleware = new(() =>
            $"{SkippedTransactions.Find(assembly, skipsPipeline: false)} {SkippedTransactions.Find(assembly, skipsPipeline: true)}");
    }

    public string Assembly { get; }

    public CodeHashes Code { get; }

    /// <summary>The hash of SimGraph itself.</summary>
    public string Simulator { get; } = FileContent.KeyOf(Directory.GetFiles(AppContext.BaseDirectory, "SimGraph.*.dll"));

    /// <summary>The inputs of every run, whatever it executes.</summary>
    public IReadOnlyList<NamedInput> Shared { get; }

    public string SharedHash { get; }

    /// <summary>Names the parts of a plan that are the same in all runs of a command.</summary>
    public static IEnumerable<NamedInput> SetupOf(TestPlan plan, string runtime)
    {
        yield return new("the .NET runtime", runtime);
        yield return new("the current folder", $"{plan.Folder}");
        yield return new("the date, time zone or culture", RecordCodec.Encode(plan.Calendar));
        yield return new("the set of requests or SQL scripts", plan.Http is { } all ? RecordCodec.Encode(all.WithFilesOf([])) : "");
        foreach (HostedService service in plan.System.Services)
        {
            yield return new($"the setup of the service {service.Name}", RecordCodec.Encode(service));
        }
    }

    /// <summary>Hashes what is known before a run.</summary>
    public string Before(HostedRequest request)
    {
        // The verdict of a handler depends on middleware that its test does not execute.
        var whole = (TestPlan)request.Plan;
        bool skipsMiddleware = whole.Test.Target is { IsHandler: true } or { IsDirect: true };

        // The source and the inputs only tell a reader of a recording how it was made. And a run reads only its own generated file.
        TestPlan used = whole with
        {
            Source = null,
            Inputs = null,
            Http = whole.Http?.WithFilesOf(whole.Test.Tests),
            Test = whole.Test with { Generation = whole.Test.Generation?.WithoutLimits() },
        };
        string plan = RecordCodec.Encode(request with { Plan = used });
        return ContentCache.KeyOf([], SharedHash, plan, skipsMiddleware ? _middleware.Value : string.Empty);
    }

    /// <summary>Returns the methods and files that an earlier run has used.</summary>
    public NamedInput[] Of(RunInputs used) =>
        [.. Code.Of(used), .. used.Paths.Select(path => new NamedInput(NameOf(path), _files.GetOrAdd(path, Describe)))];

    private static string NameOf(string path)
    {
        string current = $"{Environment.CurrentDirectory}/";
        string shown = path.Length > current.Length && path.StartsWith(current, StringComparison.Ordinal) ? path[current.Length..] : path;
        return Path.GetExtension(path) is ".dll" or ".so"
            ? $"the library {Path.GetFileName(path)}"
            : $"the {(path.EndsWith('/') ? "folder" : "file")} {shown}";
    }

    private static bool IsOfSession(string name) =>
        SessionVariables.Contains(name) || Array.Exists(SessionPrefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    private string Describe(string path)
    {
        if (path is [_, .., '/'])
        {
            return string.Join('/', RealFiles.Names(path).Order(StringComparer.Ordinal));
        }

        RealFiles.Status? status = RealFiles.StatusOf(path, followsLink: true);
        string? content = null;
        bool hasContent = status?.Type == NodeStatus.Regular && RealFiles.IsReadable(path);
        if (hasContent && !CacheFiles.Try(() => content = ContentOf(path)))
        {
            // Another program has locked it, so it may have any content.
            content = $"{Guid.NewGuid()}";
        }

        return $"{status?.Type} {status?.Permissions} {RealFiles.LinkAt(path)} {content}";
    }

    // The build writes its number into two kinds of files besides the user's assemblies.
    private string ContentOf(string path)
    {
        if (Path.GetFileName(path) == ContentRoots)
        {
            return VersionlessNames.RemoveFrom(File.ReadAllText(path));
        }

        return (_satellites.Contains(Path.GetFileName(path)) ? ResourcesOf(path) : null) ?? $"{FileContent.HashOf(path)}";
    }

    private static string? ResourcesOf(string satellite)
    {
        try
        {
            using var module = ModuleDefinition.ReadModule(satellite);
            return NamedInput.HashOf(DeclarationText.Of(module));
        }
        catch (BadImageFormatException)
        {
            return null;
        }
    }
}
