// The digest of its configuration identifies an image. It covers the layers and, unlike the digest of a manifest, survives "docker save".
// An archive is verified again only when its length or modification time changes.

using System.Text;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Lists, verifies and unpacks archives, and remembers the results, so that an unchanged archive is not read again.</summary>
/// <param name="cache">The cache of the user.</param>
/// <param name="cancellation">Cancels the reading.</param>
internal sealed class ImageCache(string cache, CancellationToken cancellation)
{
    // Increase it when the index or StoredImage changes.
    private const string Version = "1";
    private const string SettingsFile = "settings.json";

    private readonly string _images = Path.Join(cache, "images");
    private readonly ContentCache _listings = new(Path.Join(cache, "image-listings"), CacheLimits.ImageListings);

    public IReadOnlyList<StoredImage> List(string archive)
    {
        string key = ContentCache.KeyOf([], Version, StampOf(archive));
        using FileStream? known = _listings.Open(key);
        if (known is not null)
        {
            byte[] text = new byte[known.Length - ContentCache.ChecksumBytes];
            known.ReadExactly(text);
            return RecordCodec.Decode<Listing>(Encoding.ASCII.GetString(text)).Images;
        }

        StoredImage[] images = [];
        ImageArchive.Read(archive, _images, files => images = new ImageManifestReader(files, cancellation).Read(), cancellation);
        if (File.Exists(archive))
        {
            _listings.Add(key, Encoding.ASCII.GetBytes(RecordCodec.Encode(new Listing(images))));
        }

        return images;
    }

    /// <summary>Refuses damaged layers even if the image is unpacked already, because the archive would fail on another machine.</summary>
    public void Verify(StoredImage image)
    {
        IEnumerable<string> stamps = image.Layers.Select(layer => StampOf(Path.Join(image.Archive, layer.File)));
        string key = ContentCache.KeyOf([], [image.Digest, StampOf(image.Archive), .. stamps]);
        using FileStream? known = _listings.Open(key);
        if (known is null)
        {
            ImageArchive.Read(image.Archive, _images, files => VerifyLayers(files, image), cancellation);
            _listings.Add(key, []);
        }
    }

    /// <summary>Returns the folder of an unpacked image, which stays while this process runs; null if it is missing or damaged.</summary>
    public string? Find(string digest) => CachedFolder.TryUse(FolderOf(digest)) ? FolderOf(digest) : null;

    public string Unpack(StoredImage image)
    {
        string folder = FolderOf(image.Digest);
        ImageArchive.Read(image.Archive, _images, Fill, cancellation);
        return folder;

        void Fill(ImageArchive files) => CachedFolder.Ensure(folder, CacheLimits.Images, empty =>
        {
            new LayerUnpacker(empty).Unpack(files, image, cancellation);
            File.WriteAllText(Path.Join(empty, SettingsFile), image.Configuration);
        });
    }

    public static ImageSettings SettingsIn(string folder, string digest) => new(digest, File.ReadAllText(Path.Join(folder, SettingsFile)));

    // Reading gigabytes for each command would take too long.
    private static string StampOf(string path) => $"{path} {FileContent.StampOf(path)}";

    private string FolderOf(string digest) => Path.Join(_images, ContentCache.KeyOf([], Version, digest));

    private void VerifyLayers(ImageArchive files, StoredImage image)
    {
        foreach ((string file, string? fileDigest, string tarDigest) in image.Layers.Distinct())
        {
            // This also refuses an unsupported compression.
            Stream tar = files.OpenLayer(file);
            using var content = new DigestStream(fileDigest is null ? tar : files.Open(file), cancellation);
            content.Verify(file, fileDigest ?? tarDigest);
        }
    }

    private sealed record Listing(IReadOnlyList<StoredImage> Images);
}
