using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Reuse;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Rewritten assemblies are cached by everything that their code depends on.</summary>
public sealed class RewrittenAssembliesTests(PatchingFixture fixture) : IDisposable
{
    private const string Program = "SimGraph.HostedPrograms.dll";
    private const string Library = "SimGraph.HostedLibrary.dll";

    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-rewritten-").FullName;

    [Fact]
    public void A_key_changes_with_the_assembly_its_references_and_the_options_but_not_with_its_users()
    {
        (string program, string library) = (Copy(Program), Copy(Library));
        (string Program, string Library) original = Keys();
        Assert.Equal(original, Keys());
        Assert.NotEqual(original.Library, Keys(findsRaces: true).Library);

        File.AppendAllText(program, "edited");
        (string Program, string Library) edited = Keys();
        Assert.NotEqual(original.Program, edited.Program);
        Assert.Equal(original.Library, edited.Library);

        File.AppendAllText(library, "edited");
        Assert.NotEqual(edited.Program, Keys().Program);

        (string Program, string Library) Keys(bool findsRaces = false)
        {
            var keys = new AssemblyKeys("settings", findsRaces);
            return (keys.Of(program, [_folder]), keys.Of(library, [_folder]));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_second_process_loads_the_rewritten_assembly_without_rewriting_it(bool hasSymbols)
    {
        string library = Copy(Library);
        if (hasSymbols)
        {
            Copy(Path.ChangeExtension(Library, ".pdb"));
        }

        // The second patcher has no framework, so it could not rewrite anything.
        foreach (string framework in (string[])[fixture.Framework, _folder])
        {
            var patcher = new ProgramPatcher(framework) { ResetsStatics = true };
            var context = new AssemblyLoadContext(name: null, isCollectible: true);
            Assembly loaded = new RewrittenAssemblies(patcher, Path.Join(_folder, "runtime")).Load(context, library, [_folder]);
            Assert.NotNull(loaded.ExportedTypes.Single().GetMethod(StaticsRewriter.Reset, BindingFlags.Static | BindingFlags.NonPublic));
            context.Unload();
        }

        Assert.Single(Directory.GetFiles(Path.Join(_folder, "rewritten")));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private string Copy(string file)
    {
        string copy = Path.Join(_folder, file);
        File.Copy(Path.Join(Path.GetDirectoryName(BuiltPrograms.Hosted), file), copy);
        return copy;
    }
}
