using Mono.Cecil;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Rules.Hooks;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Hooks;

public sealed class HookGapsTests : IDisposable
{
    private const string Later = "99.1.2";

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Libraries => [.. HookGaps.All.Select(static hook => hook.Assembly).Distinct()];

    public void Dispose() => _folder.Dispose();

    [Theory, Slow]
    [MemberData(nameof(Libraries))]
    public void Each_renamed_member_is_a_gap_that_names_the_loss_the_library_and_its_version(string library)
    {
        Assert.All(HooksOf(library), hook =>
        {
            Assert.Empty(Reasons(hook, static _ => { }));
            Assert.Contains(
                Reasons(hook, fake => fake.Rename(hook), $"{Later}+0123abc"),
                reason => reason.StartsWith($"{hook.Loss}, because {library} {Later} lacks ", StringComparison.Ordinal)
                    && reason.Contains(hook.Title, StringComparison.Ordinal));
        });
    }

    [Fact]
    public void A_rewriter_finds_a_method_exactly_if_it_is_no_gap()
    {
        Action<MethodDefinition>[] changes =
        [
            static _ => { },
            static method => method.Name = $"Some.IInterface.{method.Name.TrimStart('.')}",
            static method => method.Name += "Core",
            static method => (method.IsStatic, method.HasThis) = (method.HasThis, method.IsStatic),
            static method => method.IsAbstract = true,
            static method => method.Parameters.Clear(),
        ];
        IEnumerable<LibraryHook> rewritten = HookGaps.All.Where(static hook => hook.Kind == HookKind.Rewritten);

        Assert.All(rewritten, hook => Assert.All(changes, change =>
        {
            bool isFound = false;
            string[] reasons = Reasons(hook, fake =>
            {
                change(fake.TypeOf(hook.Type).Methods.First(method => method.Name == hook.Name));
                isFound = HookedMethods.In(fake.Module, hook) is not [];
            });
            Assert.Equal(isFound, reasons is []);
        }));
    }

    [Fact]
    public void A_member_of_another_shape_is_a_gap()
    {
        LibraryHook streams = NetworkHooks.StreamsInUse, open = DataHooks.Opens[0], target = TestHooks.MockTarget;

        Assert.Single(Reasons(streams, fake => FieldOf(fake, streams).FieldType = fake.Module.TypeSystem.Int32));
        Assert.Single(Reasons(open, fake => fake.TypeOf(open.Type).BaseType = fake.TypeOf("Npgsql.Connection")));
        Assert.Single(Reasons(target, fake => MethodOf(fake, target).Parameters.Add(new(fake.Module.TypeSystem.Int32))));
    }

    [Fact]
    public void A_member_that_the_hook_still_finds_is_no_gap()
    {
        LibraryHook rows = DataHooks.TableRows, catcher = WebHooks.GrpcCatcher;
        LibraryHook framework = Array.Find(TestHooks.OfXunitV3, static hook => hook.Types.Count > 1)!;
        LibraryHook properties = Array.Find(DataHooks.OfModel, static hook => hook.Names.Count > 1)!;

        Assert.Empty(Reasons(framework, fake => fake.TypeOf(framework.Type).Name = framework.Types[1].Split('.')[^1]));
        Assert.Empty(Reasons(properties, fake => MethodOf(fake, properties).Name = properties.Names[1]));
        Assert.Empty(Reasons(catcher, fake => MethodOf(fake, catcher).Name = $"<HandleCallAsync>g__{catcher.Name}|8_0"));
        Assert.Empty(Reasons(rows, fake =>
        {
            TypeDefinition table = fake.TypeOf(rows.Type), parent = fake.TypeOf("Some.Parent");
            parent.Fields.Add(new FieldDefinition(rows.Name, FieldAttributes.Private, parent));
            table.Fields.Clear();
            table.BaseType = new GenericInstanceType(parent) { GenericArguments = { table } };
        }));
    }

    [Theory]
    [InlineData("5.0.17", 0)]
    [InlineData("6.0.0-rc.1", 1)]
    [InlineData("6.0.0", 1)]
    [InlineData("nightly", 1)]
    public void A_version_without_the_whole_feature_has_no_gap(string version, int gaps) =>
        Assert.Equal(gaps, Reasons(DataHooks.SqlitePools, static fake => fake.Rename(DataHooks.SqlitePools), version).Length);

    [Fact]
    public void A_hook_that_is_not_in_use_has_no_gap()
    {
        Assert.Single(Reasons(DataHooks.EntryState, static fake => fake.Rename(DataHooks.EntryState)));

        // EF Core without its InMemory provider, and the provider outside tests.
        Assert.Empty(HookGaps.Of(DataHooks.EntryState.Assembly, HookScope.All, PathOf));
        Assert.Empty(HookGaps.Of(DataHooks.EntryState.Trigger!, HookScope.Runs | HookScope.Stops, PathOf));
    }

    [Fact]
    public void A_string_that_has_moved_to_another_assembly_of_the_package_is_no_gap()
    {
        LibraryHook moved = HookGaps.All.First(static hook => hook.MovedTo is not []);
        using var other = new FakeLibrary(moved.MovedTo[0], Later, [moved]);
        other.Write(_folder.Path);

        Assert.Empty(Reasons(moved, fake => fake.Rename(moved)));
    }

    [Fact]
    public void The_frameworks_of_this_runtime_have_no_gap()
    {
        string[] files = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(Path.PathSeparator);
        string? Find(string name) => Array.Find(files, file => Path.GetFileName(file) == $"{name}.dll");

        Assert.NotNull(Find(NetworkHooks.Pool.Assembly));

        Assert.Empty(files.SelectMany(file => HookGaps.Of(Path.GetFileNameWithoutExtension(file), HookScope.All, Find)));
    }

    private static IEnumerable<LibraryHook> HooksOf(string library) => HookGaps.All.Where(hook => hook.Assembly == library);

    private static MethodDefinition MethodOf(FakeLibrary fake, LibraryHook hook) =>
        fake.TypeOf(hook.Type).Methods.Single(method => method.Name == hook.Name);

    private static FieldDefinition FieldOf(FakeLibrary fake, LibraryHook hook) =>
        fake.TypeOf(hook.Type).Fields.Single(field => field.Name == hook.Name);

    private string? PathOf(string name) => Path.Join(_folder.Path, $"{name}.dll") is var path && File.Exists(path) ? path : null;

    /// <summary>Returns the gaps of a changed library, when a program loads the assembly that needs a hook.</summary>
    private string[] Reasons(LibraryHook hook, Action<FakeLibrary> change, string version = Later)
    {
        using var fake = new FakeLibrary(hook.Assembly, version, HooksOf(hook.Assembly));
        change(fake);
        string path = fake.Write(_folder.Path);
        string? Find(string name) => name == hook.Assembly ? path : hook.MovedTo.Contains(name) ? PathOf(name) : null;
        return [.. HookGaps.Of(hook.Trigger ?? hook.Assembly, hook.Scope, Find).Select(static gap => gap.Reason)];
    }
}
