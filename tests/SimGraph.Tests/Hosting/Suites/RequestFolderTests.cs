using SimGraph.Hosting.Suites.Driver.Applications;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Routes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class RequestFolderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Only_unchanged_generated_files_are_replaced_and_all_others_are_tests()
    {
        var requests = new RequestFolder(Path.Join(_folder.Path, "requests"));
        Write("requests", "own.http", "mine");
        Write("bin", "copy.http", "built");
        Dictionary<string, string> first = requests.Write(Files("own", "edited", "outdated"));
        File.WriteAllText(first["edited"], "edited");

        Dictionary<string, string> second = requests.Write(Files("own", "edited"));

        Assert.Equal(["edited", "mine"], RequestFolder.KeptIn(_folder.Path).Select(File.ReadAllText));
        Assert.Equal(["own.new.http", "edited.new.http"], second.Values.Select(Path.GetFileName));
        Assert.False(File.Exists(first["outdated"]));
    }

    private void Write(string folder, string name, string text) =>
        File.WriteAllText(Path.Join(Directory.CreateDirectory(Path.Join(_folder.Path, folder)).FullName, name), text);

    private static IEnumerable<GeneratedFile> Files(params string[] names) =>
        names.Select(static name => new GeneratedFile(name, Route.None, "generated"));
}
