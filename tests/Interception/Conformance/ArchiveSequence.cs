using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.Versioning;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>A random tree is packed, and unpacked into a folder that may already have some of its names.</summary>
[SupportedOSPlatform("linux")]
internal sealed class ArchiveSequence : TreeSequence
{
    protected override void Execute()
    {
        (string source, string archive, string target) = (Full("source"), Full("archive"), Full("target"));
        Fill(source, Random.Next(10));
        Fill(target, Pick(0, 0, 1));
        (bool hasBase, bool overwrites, int kind) = (Random.Next(4) == 0, Pick(true, false), Random.Next(4));
        Try("Pack", $"{kind} {hasBase}", (Action)(kind switch
        {
            0 => () => ZipFile.CreateFromDirectory(source, archive, CompressionLevel.Fastest, hasBase),
            1 => () => Wait(ZipFile.CreateFromDirectoryAsync(source, archive, CompressionLevel.Fastest, hasBase)),
            2 => () => TarFile.CreateFromDirectory(source, archive, hasBase),
            _ => () => Wait(TarFile.CreateFromDirectoryAsync(source, archive, hasBase)),
        }));
        if (Failed)
        {
            return;
        }

        Try("Unpack", $"{overwrites}", (Action)(kind switch
        {
            0 => () => ZipFile.ExtractToDirectory(archive, target, overwrites),
            1 => () => Wait(ZipFile.ExtractToDirectoryAsync(archive, target, overwrites)),
            2 => () => TarFile.ExtractToDirectory(archive, target, overwrites),
            _ => () => Wait(TarFile.ExtractToDirectoryAsync(archive, target, overwrites)),
        }));

        // After a failure, the files that exist depend on the order of the listing, so they are not compared.
        Ask("tree", string.Empty, () => Failed ? null : TreeOf(target));
    }

    private void Fill(string folder, int count)
    {
        Directory.CreateDirectory(folder);
        for (int step = 0; step < count; step++)
        {
            (string name, string inner, string text) = (Pick("a", "b", "d/a", "d/e/b", ".h"), Pick("d", "d/e", "f"), $"<{step}>");
            string path = $"{folder}/{name}";
            Action write = () => Try("Write", name, () => File.WriteAllText(path, text));
            Pick(
                write, write, write,
                () => Try("CreateDirectory", inner, () => Directory.CreateDirectory($"{folder}/{inner}").Name),
                () => Try("SetUnixFileMode", name, () => File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite)),
                () => Try("SetLastWriteTime", name, () => File.SetLastWriteTimeUtc(path, Past)),
                () => Try("CreateHardLink", name, () => File.CreateHardLink($"{folder}/hard", path).Name),
                () => Try("CreateSymbolicLink", name, () => File.CreateSymbolicLink($"{folder}/link", name).Name))();
        }
    }
}
