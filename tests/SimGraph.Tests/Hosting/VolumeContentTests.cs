using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class VolumeContentTests
{
    [Fact]
    public void Disks_share_the_content_of_a_source_until_they_or_the_source_change()
    {
        using var folder = new TemporaryFolder();
        string source = Path.Join(folder.Path, "a");
        File.WriteAllText(source, "real");
        Assert.Same(Read(), Read());

        var image = new DiskImage();
        DiskInode changed = image.Preload("data/a", Read());
        image.Write(changed, "data/a", 0, "R"u8);
        changed.Flush(changed.Mark);
        Assert.Equal(((byte)'R', (long)SparseBytes.PageBytes), (changed.Durable[0], image.BytesUsed));
        Assert.Equal((byte)'r', new DiskImage().Preload("data/a", Read()).Durable[0]);

        File.WriteAllText($"{source}.new", "next");
        File.SetLastWriteTimeUtc($"{source}.new", File.GetLastWriteTimeUtc(source));
        File.Move($"{source}.new", source, overwrite: true);
        Assert.Equal((byte)'n', Read()[0]);

        SparseBytes Read() => VolumeContent.Read(source, VolumeContent.Of(source).Single().Status);
    }
}
