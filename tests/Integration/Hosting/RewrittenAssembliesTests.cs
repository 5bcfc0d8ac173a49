using System.Reflection;
using System.Reflection.PortableExecutable;
using System.Runtime.Loader;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Patching;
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
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    public void Only_the_own_code_of_tests_keeps_its_frames_and_lines(bool keepsFrames, bool hasSymbols, bool expected)
    {
        if (hasSymbols)
        {
            Copy(Path.ChangeExtension(Library, ".pdb"));
        }

        var patcher = new ProgramPatcher(fixture.Framework) { FindsRaces = true, KeepsFrames = keepsFrames };
        using var module = Mono.Cecil.ModuleDefinition.ReadModule(new MemoryStream(patcher.Patch(Copy(Library), _folder)!.Code));
        Assert.Equal(expected, module.Types.Single(static type => type.IsPublic).Methods.All(static method => method.NoInlining));
        Assert.Equal(
            expected ? ["MoveNext"] : [],
            from type in module.GetTypes() from method in type.Methods where method.NoOptimization select method.Name);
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
        foreach (string framework in (string[])[fixture.Framework, Path.Join(_folder, fixture.Runtime.Version)])
        {
            var patcher = new ProgramPatcher(framework) { ResetsStatics = true };
            var context = new AssemblyLoadContext(name: null, isCollectible: true);
            Assembly loaded = new RewrittenAssemblies(patcher, Path.Join(_folder, "runtime")).Load(context, library, [_folder]);
            Assert.NotNull(loaded.ExportedTypes.Single().GetMethod(StaticsRewriter.Reset, BindingFlags.Static | BindingFlags.NonPublic));
            context.Unload();
        }

        Assert.Single(Directory.GetFiles(Path.Join(_folder, "rewritten")));
    }

    [Fact]
    public void The_rewriter_fills_the_cache_and_the_guest_takes_over_if_it_fails()
    {
        CancellationToken abort = TestContext.Current.CancellationToken;
        using RewriterProcess rewriter = new RunLauncher(fixture.Runtime, typeof(RunLauncher).Assembly, [], abort).CreateRewriter();
        string library = Copy(Library), damaged = Path.Join(_folder, "Damaged.dll"), cache = Path.Join(_folder, "rewritten");
        File.WriteAllText(damaged, "no assembly");

        Assert.Throws<BadImageFormatException>(() => Load(damaged));

        // What the guest rewrites itself is loaded from memory, and has no location.
        string entry = Load(library);
        Assert.Equal(cache, Path.GetDirectoryName(entry));
        byte[] ofRewriter = File.ReadAllBytes(entry);

        File.Delete(entry);
        rewriter.Kill();
        Assert.Empty(Load(library));
        Assert.Equal(ofRewriter, File.ReadAllBytes(entry));

        string Load(string path)
        {
            var patcher = new ProgramPatcher(fixture.Framework) { ResetsStatics = true, FindsRaces = true };
            var rewritten = new RewrittenAssemblies(patcher, Path.Join(_folder, "runtime"), job =>
            {
                rewriter.Execute(job, abort);
                return true;
            });
            return rewritten.Load(new AssemblyLoadContext(name: null, isCollectible: true), path, [_folder]).Location;
        }
    }

    [Fact]
    public void An_assembly_is_precompiled_once_after_many_loads_and_each_copy_gets_its_own_path()
    {
        ReadyToRunCompiler? compiler = fixture.Runtime.Compiler;
        InstalledPrograms.RequireThat(compiler is not null, ReadyToRunCompiler.Package);
        string library = Copy(Library);
        string runtime = Directory.CreateDirectory(Path.Join(_folder, "runtime")).FullName;
        Directory.CreateSymbolicLink(Path.Join(runtime, "shared"), Path.GetFullPath(Path.Join(fixture.Framework, "../..")));
        var rewritten = new RewrittenAssemblies(new ProgramPatcher(fixture.Framework) { ResetsStatics = true }, runtime);
        var precompiled = new PrecompiledAssemblies(runtime);
        var progress = new List<string>();

        // The load that rewrites the assembly is not counted.
        Load();
        for (int i = 0; i < PrecompiledAssemblies.LoadsMin; i++)
        {
            precompiled.CompileFrequent(compiler, progress.Add, TestContext.Current.CancellationToken);
            Assert.False(IsPrecompiled(Load()));
        }

        Assert.Empty(progress);
        precompiled.CompileFrequent(compiler, progress.Add, TestContext.Current.CancellationToken);
        string[] copies = [Load(), Load()];
        precompiled.CompileFrequent(compiler, progress.Add, TestContext.Current.CancellationToken);
        Assert.StartsWith("Precompiling 1 ", Assert.Single(progress), StringComparison.Ordinal);
        Assert.All(copies, static copy => Assert.True(IsPrecompiled(copy)));
        Assert.Distinct(copies);

        // A tool that follows links, such as `cp -L`, has copied the cache before this assembly was precompiled.
        Directory.CreateDirectory(Path.Join(runtime, "precompiled", $"{copies.Length}"));
        Assert.False(IsPrecompiled(Load()));

        // Another tool has made a link point to the former place of the cache.
        Directory.CreateSymbolicLink(Path.Join(runtime, "precompiled", $"{copies.Length + 1}"), Path.Join(_folder, "former", "code"));
        Assert.False(IsPrecompiled(Load()));

        string Load()
        {
            var context = new AssemblyLoadContext(name: null, isCollectible: true);
            string location = rewritten.Load(context, library, [_folder]).Location;
            context.Unload();
            return location;
        }

        static bool IsPrecompiled(string path)
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0;
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private string Copy(string file)
    {
        string copy = Path.Join(_folder, file);
        File.Copy(Path.Join(Path.GetDirectoryName(BuiltPrograms.Hosted), file), copy);
        return copy;
    }
}
