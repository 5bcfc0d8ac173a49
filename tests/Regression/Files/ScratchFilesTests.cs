using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.FileProviders;
using SimGraph.Regression.Files;
using Xunit;

namespace SimGraph.Tests.Regression.Files;

public sealed class ScratchFilesTests : IDisposable
{
    private const string Original = "the developer's only copy";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("simgraph-files-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void No_path_that_an_application_gets_from_its_environment_leads_to_an_original()
    {
        Prerequisite.Require(!OperatingSystem.IsWindows(), "symbolic links need a privilege on Windows");
        string[] originals =
            Array.ConvertAll(["Api/own.txt", "data/linked.txt", "data/one.txt", "web/page.txt", "assets/logo.txt"], Create);
        string root = PathOf("Api");
        Directory.CreateSymbolicLink(PathOf("Api/uploads"), "../data");
        File.CreateSymbolicLink(PathOf("Api/link.txt"), PathOf("data/one.txt"));
        Directory.CreateSymbolicLink(PathOf("Api/loop"), root);
        IWebHostEnvironment environment =
            WebApplication.CreateEmptyBuilder(new() { ContentRootPath = root, WebRootPath = PathOf("web") }).Environment;
        using var assets = new PhysicalFileProvider(PathOf("assets"));
        environment.WebRootFileProvider = new CompositeFileProvider(assets, environment.WebRootFileProvider);
        string[] paths;

        using (var files = new ScratchFiles())
        {
            files.Enter(root);
            files.Redirect(environment);
            paths =
            [
                .. new[] { "own.txt", "uploads/linked.txt", "link.txt" }.Select(name => Path.Join(environment.ContentRootPath, name)),
                Path.Join(environment.WebRootPath, "page.txt"),
                environment.WebRootFileProvider.GetFileInfo("logo.txt").PhysicalPath!,
            ];
            Assert.All(paths, static path => Assert.Equal(Original, File.ReadAllText(path)));
            Array.ForEach(paths, static path => File.WriteAllText(path, "overwritten"));
            File.WriteAllText(Path.Join(environment.ContentRootPath, "../beside.txt"), "new");
        }

        Assert.All(originals, static path => Assert.Equal(Original, File.ReadAllText(path)));
        Assert.DoesNotContain(paths.Append(PathOf("beside.txt")), File.Exists);
    }

    private string PathOf(string name) => Path.Join(_folder.FullName, name);

    private string Create(string name)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), Original);
        return PathOf(name);
    }
}
