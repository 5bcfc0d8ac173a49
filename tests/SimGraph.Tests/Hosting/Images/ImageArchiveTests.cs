using System.Formats.Tar;
using System.Text;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Model.Images;
using SimGraph.Posix.Files;
using Xunit;
using static SimGraph.Tests.Hosting.Images.TestImage;

namespace SimGraph.Tests.Hosting.Images;

public sealed class ImageArchiveTests : ImageTestBase
{
    private const int BlockBytes = 512;

    private readonly TestImage _image = new(Layer("a first"), Layer("b second"));

    [Theory]
    [InlineData("saved")]
    [InlineData("gzipped")]
    [InlineData("zstd")]
    [InlineData("zstd layers")]
    [InlineData("oci")]
    [InlineData("both")]
    [InlineData("folder")]
    public void EachFormatGivesTheSameImage(string format)
    {
        string path = Write("x.tar", format switch
        {
            "saved" => _image.Saved(),
            "gzipped" => Gzip(_image.Saved()),
            "zstd" => Zstd(_image.Saved()),
            "zstd layers" => (_image with { Compress = Zstd }).Oci(),
            _ => _image.Oci(hasDockerManifest: format == "both"),
        });
        if (format == "folder")
        {
            TarFile.ExtractToDirectory(path, Folder.PathOf("images"), overwriteFiles: false);
            path = Folder.PathOf("images");
        }

        Assert.Equal(_image.Digest, RootOf(path).Digest);
        Assert.Equal("a first, b second", Describe(Unpack(path)));
    }

    [Theory]
    [InlineData("a 1, d/b 2, c 3", ".wh.a, .wh.d, .wh.none", "c 3")]
    [InlineData("d/a 1, d/e/b 2", "d/e/c 3, d/.wh..wh..opq", "d/e/c 3")]
    [InlineData("a 1", "a 2, .wh.a", "a 2")]
    [InlineData("d/a 1, f 2, g/h 3", "d/, f/, f/b 4, g 5", "d/a 1, f/b 4, g 5")]
    [InlineData("a 1, b = a", "c = ./b, a 2", "a 2, b 1, c 1")]
    [InlineData("u/lib/a 1, lib -> u/lib", "lib/b 2", "lib -> u/lib, u/lib/a 1, u/lib/b 2")]
    [InlineData("u/a 1, l -> u", "l/, l/.wh..wh..opq, l/b 2", "l/b 2, u/a 1")]
    [InlineData("d/l -> /x, d/m -> ../x", "d/l/a 1, d/m/b 2, /c 3", "c 3, d/l -> /x, d/m -> ../x, x/a 1, x/b 2")]
    public void ALayerChangesTheOneBelow(string lower, string upper, string expected) =>
        Assert.Equal(expected, Describe(Unpack(Write("x.tar", new TestImage(Layer(lower), Layer(upper)).Saved()))));

    [Fact]
    public void OwnersModesAndLinksStayInTheIndex()
    {
        var secret = new PaxTarEntry(TarEntryType.RegularFile, "f") { Uid = 999, Gid = 70, Mode = UnixFileMode.SetUser };
        ImageIndex index = Unpack(Write("x.tar", new TestImage(Tar(secret), Layer($"l -> {Folder.PathOf("images")}, l/a 1")).Saved()));

        ImageEntry file = index.Find("f")!;
        Assert.Equal((999, 70, NodeStatus.Regular | (int)UnixFileMode.SetUser), (file.User, file.Group, file.Mode));
        Assert.Empty(Directory.GetFileSystemEntries(Folder.PathOf("images")));
        Assert.DoesNotContain(
            new DirectoryInfo(Cached("images").Single()).GetFileSystemInfos(),
            static real => real.LinkTarget is not null || real.UnixFileMode.HasFlag(UnixFileMode.SetUser));
    }

    [Fact]
    public void ALayerMayLackItsPaddingButNoContent()
    {
        byte[] layer = Layer("a 12");

        Assert.StartsWith("is truncated", ErrorOf(new TestImage(layer[..(BlockBytes + 1)]).Saved()), StringComparison.Ordinal);
        Assert.Equal("a 12", Describe(Unpack(Write("y.tar", new TestImage(layer[..(BlockBytes + 2)]).Saved()))));
    }

    [Fact]
    public void ALinkStopsAtTheRoot() => Assert.Equal(
        Describe(Unpack(Write("a.tar", new TestImage(Layer("var/run -> ../../run, run/a 1")).Oci()))),
        Describe(Unpack(Write("b.tar", new TestImage(Layer("var/run -> ../../run, var/run/a 1")).Oci()))));

    [Fact]
    public void AnExtendedAttributeMayContainALineFeed()
    {
        string name = new('n', 200);
        KeyValuePair<string, string>[] attributes = [new("SCHILY.xattr.security.capability", "a|b")];
        byte[] layer = Tar(new PaxTarEntry(TarEntryType.RegularFile, name, attributes) { DataStream = new MemoryStream([(byte)'1']) });
        layer[layer.AsSpan().IndexOf("a|b"u8) + 1] = (byte)'\n';
        Assert.Equal($"{name} 1", Describe(Unpack(Write("a.tar", new TestImage(layer).Oci()))));
    }

    [Theory]
    [InlineData("a/../../b 1", "has the entry 'a/../../b', which leaves its folder")]
    [InlineData("../.wh.b", "has the entry '../.wh.b', which leaves its folder")]
    [InlineData("a = ../b", "has the entry '../b', which leaves its folder")]
    [InlineData("d/, d/a = d", "is malformed: the entry 'd/a' is a hard link to 'd', which is not a file of the image")]
    [InlineData("l -> l, l/a 1", "is malformed: the entry 'l/a' is below more than 256 folders or 40 links")]
    [InlineData("a 1, a/b 2", "is malformed: the entry 'a/b' is below a file")]
    public void ABadEntryIsNamedAndLeavesNothingInTheCache(string layer, string expected)
    {
        Assert.Equal(expected, ErrorOf(new TestImage(Layer(layer)).Oci()));
        Assert.Empty(Cached("images"));
    }

    [Fact]
    public void EachTruncationIsReported()
    {
        byte[] whole = _image.Saved();
        for (int length = BlockBytes; length < whole.Length - (3 * BlockBytes); length += BlockBytes / 2)
        {
            Assert.StartsWith("is truncated", ErrorOf(whole[..length]), StringComparison.Ordinal);
        }

        Assert.StartsWith("is truncated", ErrorOf(Gzip(whole)[..^200]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("second")]
    [InlineData("serve")]
    public void AChangedByteIsReportedEvenIfTheImageIsCached(string text)
    {
        byte[] bytes = _image.Saved();
        Unpack(Write("intact.tar", bytes));
        bytes[bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text))]++;

        Assert.Matches("^is damaged: '.*' has the digest sha256:.{64} instead of sha256:", ErrorOf(bytes));
    }

    [Fact]
    public void AnArchiveIsReadAgainIfAnotherWithItsLengthAndTimeReplacesIt()
    {
        string archive = Write("x.tar", new TestImage(Layer("a 1")).Saved()), next = Write("y.tar", new TestImage(Layer("a 2")).Saved());
        Assert.Equal("a 1", Describe(Unpack(archive)));

        File.SetLastWriteTimeUtc(next, File.GetLastWriteTimeUtc(archive));
        File.Move(next, archive, overwrite: true);

        Assert.Equal("a 2", Describe(Unpack(archive)));
    }

    [Fact]
    public void WhatCannotRunIsRefused()
    {
        Assert.Matches("^has an image for linux/arm64, but", ErrorOf((_image with { Architecture = "arm64" }).Saved()));
        Assert.Matches("^has an image for linux/arm64, but", ErrorOf((_image with { Architecture = "arm64" }).Oci()));
        Assert.Matches("^has a layer that is compressed with xz", ErrorOf(new TestImage([0xFD, 0x37, 0x7A, 0x58]).Saved()));
        Assert.Matches("^is neither an OCI layout", ErrorOf(Layer("bin/sh exported")));
        Assert.Matches("^is malformed", ErrorOf((_image with { Settings = """{ "Env": 1 }""" }).Saved()));
        Assert.Matches("not a SHA-256 digest$", ErrorOf(Layer("""index.json {"manifests":[{"digest":"sha256:../x"}]}""")));
    }

    [Fact]
    public void SizesAreLimited()
    {
        using var content = new DigestStream(new MemoryStream(new byte[11]), TestContext.Current.CancellationToken) { BytesMax = 10 };
        string large = new('x', ImageLimits.DocumentBytes + 1);

        Assert.Matches("^is larger than", Folder.ErrorOf(() => content.Verify("layer", expected: null)));
        Assert.Matches("^is malformed: .*size", ErrorOf(new TestImage(Layer(large)).Saved()));
        Assert.Matches("larger than 4 MiB$", ErrorOf(Layer($"index.json {large}")));
    }

    [Fact]
    public void TheCacheSurvivesCancellationConcurrentUseAndDamage()
    {
        ImageRoot root = RootOf(Write("x.tar", _image.Oci()));
        using var stop = new CancellationTokenSource();
        var interrupted = new ImageFinder(Folder.Variables.GetValueOrDefault, _ => stop.Cancel(), stop.Token);
        Assert.Throws<OperationCanceledException>(() => interrupted.Unpack(root));
        Assert.Empty(Cached("images"));

        Parallel.For(0, 4, _ => Finder.Unpack(root));
        ImageIndex index = ImageIndex.Load(Assert.Single(Cached("images")));
        File.Delete(index.RealPathOf(index.Find("a")!));
        Finder.Unpack(root);
        File.Delete(root.Archive!);

        Assert.Equal("a first, b second", Describe(ImageIndex.Load(Finder.Unpack(root))));
    }

    private static string Describe(ImageIndex index)
    {
        IEnumerable<string> Within(string path, ImageEntry entry) =>
            entry.Children?.SelectMany(child => Within(Path.Join(path, child.Key), child.Value))
            ?? [$"{path} {(entry.Link is null ? File.ReadAllText(index.RealPathOf(entry)) : $"-> {entry.Link}")}"];
        return string.Join(", ", Within(string.Empty, index.Root));
    }

    private ImageRoot RootOf(string path) => new("shop", Finder.InArchive(path, string.Empty, Ignore).Digest) { Archive = path };

    private ImageIndex Unpack(string path) => ImageIndex.Load(Finder.Unpack(RootOf(path)));

    private string ErrorOf(byte[] archive)
    {
        string name = Path.GetRandomFileName();
        return Folder.ErrorOf(() => Unpack(Write(name, archive))).Split($"the image archive {name} ")[1];
    }
}
