using SimGraph.Soak.Tools.Mutants.Compilation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Here, the letters in the name of a patch are the files that it changes.</summary>
public sealed class PatchCheckTests
{
    private readonly List<string> _builds = [];

    [Fact]
    public async Task Only_patches_of_different_files_share_a_build()
    {
        Assert.Empty(await FindBrokenAsync(["a1", "ab2", "b3", "c4", "b5"], static _ => false));
        Assert.Equal(["a1 b3 c4", "ab2", "b5"], _builds);
    }

    [Fact]
    public async Task Each_broken_patch_of_a_batch_is_named_with_its_own_error() => Assert.Equal(
        ["b: error in b", "e: error in e"],
        await FindBrokenAsync(["a", "b", "c", "d", "e"], static batch => batch.Contains("b") || batch.Contains("e")));

    [Fact]
    public async Task Patches_that_fail_only_together_are_not_broken() =>
        Assert.Empty(await FindBrokenAsync(["a", "b", "c"], static batch => batch.Contains("b") && batch.Contains("c")));

    private async Task<List<string>> FindBrokenAsync(string[] patches, Func<string[], bool> fails)
    {
        return await PatchCheck.FindBrokenAsync(patches, FilesOf, BuildAsync).Select(static one => $"{one.Patch}: {one.Problem}")
            .Order(StringComparer.Ordinal).ToListAsync(TestContext.Current.CancellationToken);

        static IEnumerable<string> FilesOf(string patch) => patch.Where(char.IsLetter).Select(char.ToString);

        Task<string?> BuildAsync(string[] batch)
        {
            _builds.Add(string.Join(' ', batch));
            return Task.FromResult(fails(batch) ? $"error in {_builds[^1]}" : null);
        }
    }
}
