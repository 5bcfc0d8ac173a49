using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Finds and builds the test projects of a solution, a folder or a project.</summary>
/// <param name="options">How to build them.</param>
/// <param name="progress">Receives a message before each build, and about each project that cannot run here.</param>
internal sealed class TestProjects(BuildOptions options, Action<string> progress)
{
    private const string Forms = "pass a test project, a web project, a solution, a folder with one of them, or a built test assembly";

    private readonly List<SkippedProject> _skipped = [];

    // Null for a project that was skipped.
    private readonly Dictionary<string, BuiltTests?> _visited = [];
    private readonly OrderedDictionary<string, TestProject> _opened = [];

    /// <summary>The projects that <see cref="Build"/> has left out, although they have or may have tests.</summary>
    public IReadOnlyList<SkippedProject> Skipped => _skipped;

    /// <summary>Whether web projects are built beside their tests too, and not only where there are none.</summary>
    public bool AddsApplications { get; init; }

    /// <summary>Returns each test assembly once.</summary>
    /// <exception cref="UsageException">A path has no tests that can run.</exception>
    public IReadOnlyList<BuiltTests> Build(IEnumerable<string> paths, CancellationToken cancellation)
    {
        string[] existing = [.. paths.Select(Existing)];
        List<BuiltTests> all = [.. existing.SelectMany(path => BuildAll(path, cancellation))];
        if (AddsApplications)
        {
            string[] tested = [.. all.SelectMany(built => _opened.GetValueOrDefault(built.Source)?.References ?? []).Where(File.Exists)];
            all.AddRange(BuildEach(tested, IsApplication, [], cancellation));
            if (all.TrueForAll(static built => built.KeptFolder is null))
            {
                // An application may have its tests in its own project. One assembly can be only one suite.
                BuiltTests both = all.Find(built => _opened.GetValueOrDefault(built.Source) is { UsesWebSdk: true })
                    ?? throw new UsageException(
                        $"--generate: no web project has been built for {string.Join(", ", existing)}; pass its path too");
                progress($"{both.Source} runs as a web application. Its tests run only without --generate.");
                all[all.IndexOf(both)] = both with { KeptFolder = Path.GetDirectoryName(both.Source) };
            }
        }

        return [.. all.DistinctBy(static built => built.Assembly)];
    }

    private static string Existing(string path) =>
        Path.Exists(path) ? Path.GetFullPath(path) : throw new UsageException($"there is no file or folder '{path}'; {Forms}");

    private BuiltTests[] BuildAll(string path, CancellationToken cancellation)
    {
        try
        {
            if (Directory.Exists(path) || Solutions.IsSolution(path))
            {
                return BuildSolution(path, cancellation);
            }

            if (ProjectBuild.IsProject(path))
            {
                return [_visited[path] = _visited.GetValueOrDefault(path) ?? Open(path, cancellation).Build(progress)];
            }

            return ProgramFiles.HeaderOf(path) is not null ? [new BuiltTests(path, path)]
                : throw new UsageException($"{path} is neither a project nor a .NET assembly; {Forms}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{path} cannot be read: {e.Message}", e);
        }
    }

    // Asking for its tests evaluates a project.
    private static bool IsApplication(TestProject project) => !project.HasTests() && project.IsApplication;

    private BuiltTests[] BuildEach(
        string[] projects, Predicate<TestProject> isWanted, List<string> problems, CancellationToken cancellation)
    {
        foreach (string file in projects.Where(file => !_visited.ContainsKey(file)))
        {
            try
            {
                if (Open(file, cancellation) is var project && isWanted(project))
                {
                    _visited[file] = project.Build(progress);
                }
            }
            catch (UsageException e)
            {
                string reason = string.Join(' ', e.Message.Split("\n  ").Take(2));
                _skipped.Add(new SkippedProject(Path.GetFileNameWithoutExtension(file), $"it{reason[file.Length..]}"));
                problems.Add(e.Message);
                _visited[file] = null;
            }
        }

        return [.. projects.Select(_visited.GetValueOrDefault).OfType<BuiltTests>().Where(built => isWanted(_opened[built.Source]))];
    }

    private BuiltTests[] BuildSolution(string path, CancellationToken cancellation)
    {
        string[] projects = Solutions.ProjectsIn(path);
        List<string> problems = [];
        BuiltTests[] built = BuildEach(projects, static project => project.HasTests(), problems, cancellation);
        if (AddsApplications || (built is [] && problems is []))
        {
            // All .http files of a solution belong to its only application.
            BuiltTests[] applications = BuildEach(projects, IsApplication, problems, cancellation);
            string? folder = Directory.Exists(path) ? path : Path.GetDirectoryName(path);
            built = [.. built, .. applications is [var only] ? [only with { KeptFolder = folder }] : applications];
        }

        if (built is [])
        {
            // A missing SDK is the same problem for every project.
            throw new UsageException(problems is [] ? $"there is no test project in {path}; {Forms}"
                : string.Join("\n  ", problems.DistinctBy(static problem => problem.Split('\n', 2)[^1])));
        }

        problems.ForEach(problem => progress($"Skipped: {problem}"));
        return built;
    }

    // Projects find shared files through SolutionDir, which MSBuild sets only when it builds a whole solution.
    private TestProject Open(string project, CancellationToken cancellation)
    {
        string[] implied = Solutions.FolderAbove(project) is { } folder
            ? [$"SolutionDir={string.Concat(folder.Select(static c => c is ',' or ';' or '%' ? Uri.HexEscape(c) : $"{c}"))}/"] : [];
        return _opened[project] = _opened.GetValueOrDefault(project) ?? new TestProject(
            project, options,
            chosen => ProjectBuild.Run(project, chosen with { Properties = [.. implied, .. chosen.Properties] }, cancellation));
    }
}
