using System.Runtime.Versioning;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Random calls on files give the same results in a run as on real .NET.</summary>
[LinuxOnly("other systems have other errors")]
[SupportedOSPlatform("linux")]
public sealed class FileSequenceTests
{
    [Fact]
    public void Files_folders_and_links_behave_as_real_ones() => Sequence.Compare<FileSequence>(100);

    [Fact]
    public void Mapped_files_behave_as_real_ones() => Sequence.Compare<MapSequence>(100);

    [Fact]
    public void The_handles_of_a_pipe_behave_as_real_ones() => Sequence.Compare<PipeSequence>(100);

    [Fact]
    public void A_watcher_gets_the_events_of_a_real_one() => Sequence.Compare<WatcherSequence>(30);

    [Fact]
    public void Archives_are_packed_and_unpacked_as_real_ones() => Sequence.Compare<ArchiveSequence>(30);
}
