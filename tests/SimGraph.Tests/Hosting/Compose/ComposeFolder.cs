using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>A temporary folder with the project <c>App/App.csproj</c>. The variables of the test's process are not visible in it.</summary>
internal sealed class ComposeFolder : IDisposable
{
    /// <summary>Three lines, after which a test continues the service <c>app</c>, adds services, or adds top-level keys.</summary>
    public const string Head = "services:\n  app:\n    build: App\n";

    private readonly TemporaryFolder _folder = new();

    public ComposeFolder()
    {
        Write("App/App.csproj", "<Project />");
        Write("test.yaml", "services: { test: { build: App } }\nx-simgraph: { workload: test }");
    }

    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>Finds images by <see cref="Variables"/>, and prints no progress.</summary>
    public ImageFinder Finder => new(Variables.GetValueOrDefault, static _ => { }, TestContext.Current.CancellationToken);

    public string PathOf(string name) => Path.Join(_folder.Path, name);

    public void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
    }

    public HostedSystem LoadFiles(params string[] names) =>
        SystemReader.Read([.. names.Select(PathOf)], Variables.GetValueOrDefault, images: Finder);

    /// <summary>Loads the texts as <c>1.yaml</c>, <c>2.yaml</c> and so on, after a file with the workload <c>test</c>.</summary>
    public HostedSystem Load(params string[] texts)
    {
        string[] names = [.. texts.Select(static (_, index) => $"{index + 1}.yaml")];
        foreach ((string name, string text) in names.Zip(texts))
        {
            Write(name, text);
        }

        return LoadFiles(["test.yaml", .. names]);
    }

    public HostedService App(params string[] texts) => Load(texts).Services.Single(static service => service.Name == "app");

    /// <summary>Returns the message of the error, with paths relative to the folder.</summary>
    public string ErrorOf(Func<object> load) => Shorten(Assert.Throws<UsageException>(load).Message);

    /// <summary>Loads a file that is refused, together with the override file of that message.</summary>
    public HostedSystem LoadAsProposed(string name)
    {
        Write("elsewhere/proposed.yaml", ErrorOf(() => LoadFiles(name)).Split("after the other files:\n")[1]);
        return LoadFiles(name, "elsewhere/proposed.yaml");
    }

    public string Shorten(string text) => text.Replace($"{_folder.Path}/", string.Empty, StringComparison.Ordinal);

    public void Dispose() => _folder.Dispose();
}
