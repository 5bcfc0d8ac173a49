// An unpacked image is an index and numbered files. No name, link, owner or mode of an image reaches the real file system, so unpacking
// needs no privileges, and nothing in an image can lead out of its folder.

using System.Globalization;
using SimGraph.Runtime.Disk;

namespace SimGraph.Posix.Files;

/// <summary>The files of an unpacked container image, after all its layers.</summary>
/// <param name="folder">The real folder.</param>
/// <param name="root">The root folder of the image.</param>
internal sealed class ImageIndex(string folder, ImageEntry root)
{
    private const string FileName = "index";

    public ImageEntry Root => root;

    public static ImageIndex Load(string folder)
    {
        using var reader = new BinaryReader(new MemoryStream(File.ReadAllBytes(Path.Join(folder, FileName))));
        return new ImageIndex(folder, Read(reader));
    }

    /// <summary>The real file with the content of a regular file. Its owner may execute it.</summary>
    public string RealPathOf(ImageEntry file) => Path.Join(folder, file.Number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Returns the entry at a place such as <c>usr/bin</c>, without following links; null if there is none.</summary>
    public ImageEntry? Find(string place) => MachineFiles.Decode(place).Split('/', StringSplitOptions.RemoveEmptyEntries)
        .Aggregate((ImageEntry?)root, static (parent, name) => parent?.Children?.GetValueOrDefault(name));

    /// <summary>Follows the links in a full path, whose end need not exist, and returns its place.</summary>
    public string PlaceOf(string path)
    {
        int linksLeft = MachineFiles.LinksMax;
        return Follow(string.Empty, path);

        string Follow(string start, string rest) => MachineFiles.Encode(rest).Split('/').Aggregate(rest is ['/', ..] ? "" : start, Step);

        string Step(string place, string name) => name switch
        {
            "" or "." => place,
            ".." => DiskPath.DirectoryOf(place),
            _ when Find(DiskPath.Join(place, name))?.Link is { } target && linksLeft-- > 0 => Follow(place, target),
            _ => DiskPath.Join(place, name),
        };
    }

    public void Save()
    {
        using var writer = new BinaryWriter(File.Create(Path.Join(folder, FileName)));
        Write(writer, root);
    }

    private static ImageEntry Read(BinaryReader reader)
    {
        var entry = new ImageEntry(
            Number: reader.ReadInt32(), Mode: reader.ReadInt32(), User: reader.ReadInt32(), Group: reader.ReadInt32(),
            WrittenAt: DateTimeOffset.FromUnixTimeSeconds(reader.ReadInt64()), Length: reader.ReadInt64(),
            Link: reader.ReadString() is [_, ..] link ? link : null);
        for (int left = reader.ReadInt32(); left > 0; left--)
        {
            entry.Children!.Add(reader.ReadString(), Read(reader));
        }

        return entry;
    }

    private static void Write(BinaryWriter writer, ImageEntry entry)
    {
        writer.Write(entry.Number);
        writer.Write(entry.Mode);
        writer.Write(entry.User);
        writer.Write(entry.Group);
        writer.Write(entry.WrittenAt.ToUnixTimeSeconds());
        writer.Write(entry.Length);
        writer.Write(entry.Link ?? string.Empty);
        writer.Write(entry.Children?.Count ?? 0);
        foreach ((string name, ImageEntry child) in entry.Children ?? [])
        {
            writer.Write(name);
            Write(writer, child);
        }
    }
}
