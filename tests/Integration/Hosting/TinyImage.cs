using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>An unpacked image of some installed programs and their libraries.</summary>
internal sealed partial class TinyImage
{
    private static readonly DateTimeOffset Built = new(2020, 2, 3, 0, 0, 0, TimeSpan.Zero);

    private readonly OrderedDictionary<string, ImageEntry> _entries = [];

    private TinyImage(string folder) =>
        Index = new ImageIndex(Directory.CreateDirectory(folder).FullName, NewEntry(NodeStatus.Folder, "755", owner: 0));

    public ImageIndex Index { get; }

    [GeneratedRegex(@"/\S+(?= \(0x)")]
    private static partial Regex Library { get; }

    public static async Task<TinyImage> OfAsync(string folder, string programs)
    {
        InstalledPrograms.RequireTracing();
        string[] paths = [.. programs.Split(' ').Select(static name => InstalledPrograms.Require(name, "/sbin"))];
        ChildResult listed = await ChildProcess.RunAsync(
            new ChildCommand(InstalledPrograms.Require("ldd"), paths, "/", RealTime.NoTimeout), TestContext.Current.CancellationToken);
        var image = new TinyImage(folder);
        foreach (string library in Library.Matches(string.Join('\n', listed.Out)).Select(static match => match.Value).Distinct())
        {
            image.AddFile(library[1..], File.ReadAllBytes(library));
        }

        Array.ForEach(paths, path => image.AddFile($"tools/{Path.GetFileName(path)}", File.ReadAllBytes(path)));
        image.AddLink("bin", "/tools");
        image.AddText("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:70:71::/srv:/bin/sh\n");
        image.AddText("etc/group", "root:x:0:\napp:x:71:\nextra:x:72:app\n");
        return image;
    }

    public void AddText(string place, string text, string mode = "644", int owner = 0) =>
        AddFile(place, Encoding.UTF8.GetBytes(text), mode, owner);

    public void AddFile(string place, byte[] content, string mode = "755", int owner = 0)
    {
        string real = Index.RealPathOf(Add(place, NewEntry(NodeStatus.Regular, mode, owner) with { Length = content.Length }));
        File.WriteAllBytes(real, content);
        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(real, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
    }

    public void AddLink(string place, string target) => Add(place, NewEntry(NodeStatus.Link, "777", owner: 0) with { Link = target });

    public ImageEntry AddFolder(string place, string mode = "755", int owner = 0) => Add(place, NewEntry(NodeStatus.Folder, mode, owner));

    /// <summary>Writes the format of <c>docker save</c>.</summary>
    public void Save(string path, string settings)
    {
        using var layer = new MemoryStream();
        Pack(layer, _entries.Select(one => ToTar(one.Key, one.Value)));
        byte[] config = Encoding.UTF8.GetBytes($$$"""
            {"architecture":"amd64","os":"linux","config":{{{settings}}},
             "rootfs":{"type":"layers","diff_ids":["sha256:{{{Hash(layer.ToArray())}}}"]}}
            """);
        byte[] manifest = Encoding.UTF8.GetBytes($$"""[{"Config":"{{Hash(config)}}.json","RepoTags":["tiny:1"],"Layers":["layer.tar"]}]""");
        using FileStream file = File.Create(path);
        Pack(file, [FileOf("manifest.json", manifest), FileOf($"{Hash(config)}.json", config), FileOf("layer.tar", layer.ToArray())]);

        static string Hash(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
    }

    private static UstarTarEntry FileOf(string name, byte[] bytes) =>
        new(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(bytes) };

    private static void Pack(Stream target, IEnumerable<TarEntry> entries)
    {
        using var writer = new TarWriter(target, leaveOpen: true);
        entries.ToList().ForEach(writer.WriteEntry);
    }

    private static ImageEntry NewEntry(int type, string mode, int owner) =>
        new(Number: 1, type | Convert.ToInt32(mode, 8), owner, owner, Built, Length: 0, Link: null);

    private UstarTarEntry ToTar(string place, ImageEntry entry)
    {
        UstarTarEntry packed = entry.Type switch
        {
            NodeStatus.Folder => new(TarEntryType.Directory, place),
            NodeStatus.Link => new(TarEntryType.SymbolicLink, place) { LinkName = entry.Link! },
            _ => FileOf(place, File.ReadAllBytes(Index.RealPathOf(entry))),
        };
        (packed.Uid, packed.Gid, packed.ModificationTime) = (entry.User, entry.Group, Built);
        packed.Mode = (UnixFileMode)(entry.Mode & NodeStatus.PermissionBits);
        return packed;
    }

    private ImageEntry Add(string place, ImageEntry entry)
    {
        ImageEntry parent = Index.Find(DiskPath.DirectoryOf(place)) ?? AddFolder(DiskPath.DirectoryOf(place));
        return parent.Children![DiskPath.NameOf(place)] = _entries[place] = entry with { Number = Index.Root.Number + _entries.Count + 1 };
    }
}
