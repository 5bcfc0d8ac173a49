using System.IO.Compression;

namespace SimGraph.Tests;

/// <summary>The files that the tool of commit 584d7b08 has written. Never regenerate them.</summary>
internal static class OldFiles
{
    /// <summary>Returns the path of the copy, which is unpacked if the file is stored with gzip.</summary>
    public static string Copy(string name, string folder)
    {
        string stored = RepositoryFiles.Find("tests", "Shared", "golden", "584d7b08", name);
        using Stream source = File.Exists(stored) ? File.OpenRead(stored)
            : new GZipStream(File.OpenRead($"{stored}.gz"), CompressionMode.Decompress);
        using FileStream copy = File.Create(Path.Join(folder, name));
        source.CopyTo(copy);
        return copy.Name;
    }
}
