using SimGraph.Hosting.Driver.Images;
using SimGraph.Tests.Hosting.Compose;
using Xunit;

namespace SimGraph.Tests.Hosting.Images;

/// <summary>A folder with its own cache and archives. Its variables have no <c>PATH</c>, so no installed container tool runs.</summary>
public abstract class ImageTestBase : IDisposable
{
    protected ImageTestBase()
    {
        Folder.Variables["XDG_CACHE_HOME"] = Folder.PathOf("cache");
        Folder.Variables["SIMGRAPH_IMAGES"] = Directory.CreateDirectory(Folder.PathOf("images")).FullName;
    }

    private protected ComposeFolder Folder { get; } = new();

    private protected ImageFinder Finder => Folder.Finder;

    public void Dispose()
    {
        Folder.Dispose();
        GC.SuppressFinalize(this);
    }

    protected static void Ignore(string message)
    {
    }

    protected string Write(string name, byte[] content)
    {
        File.WriteAllBytes(Folder.PathOf(name), content);
        return Folder.PathOf(name);
    }

    protected string[] Cached(string part) =>
        Directory.GetFileSystemEntries(Directory.CreateDirectory(Folder.PathOf($"cache/simgraph/{part}")).FullName);
}
