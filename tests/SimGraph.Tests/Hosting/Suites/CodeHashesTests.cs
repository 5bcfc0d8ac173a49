using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Driver.Results;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>
/// Edits an assembly of a third party. The nightly ApplicationTests edits the sources of a service, and compares findings.
/// </summary>
public sealed class CodeHashesTests : IDisposable
{
    private readonly ModuleDefinition _module = ModuleDefinition.ReadModule(typeof(Microsoft.Extensions.Logging.ILogger).Assembly.Location);

    private TypeDefinition Levels => _module.GetType("Microsoft.Extensions.Logging.LogLevel");

    private TypeDefinition Extensions => _module.GetType("Microsoft.Extensions.Logging.LoggerExtensions");

    public void Dispose() => _module.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void An_edited_instruction_changes_exactly_the_runs_that_have_executed_its_method(int seed)
    {
        MethodDefinition[] methods = [.. _module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody)];
        MethodDefinition[] edited = [.. methods.Where((_, index) => index % 5 == seed)];
        CodeHashes before = Hashes();

        foreach (MethodDefinition method in edited)
        {
            Instruction chosen = method.Body.Instructions[method.MetadataToken.ToInt32() % method.Body.Instructions.Count];
            (chosen.OpCode, chosen.Operand) = chosen.Operand switch
            {
                string text => (chosen.OpCode, (object?)$"{text}!"),
                Instruction => (chosen.OpCode, chosen),
                FieldReference => (chosen.OpCode, Levels.Fields[1]),
                MethodDefinition => (chosen.OpCode == OpCodes.Call ? OpCodes.Callvirt : OpCodes.Call, chosen.Operand),
                _ => (OpCodes.Break, null),
            };
        }

        CodeHashes after = Hashes();
        IEnumerable<int> changed = methods.Select(MethodNumber.Of).Where(one => HashOf(before, one) != HashOf(after, one));
        Assert.Equal(edited.Select(MethodNumber.Of).Distinct().Order(), changed.Distinct().Order());
        Assert.Equal(before.Declarations, after.Declarations);
    }

    [Fact]
    public void Whatever_reflection_can_find_changes_all_runs()
    {
        Action[] edits =
        [
            () => Levels.Fields[1].Constant = 77,
            () => Extensions.Methods[0].Parameters[0].Name = "renamed",
            () => Extensions.Methods[0].CustomAttributes.Clear(),
            () => Extensions.Methods.Add(new("Apply", MethodAttributes.Private, _module.TypeSystem.Void)),
            () => Extensions.Interfaces.Add(new(_module.GetType("Microsoft.Extensions.Logging.ILogger"))),
            () => _module.Types.Add(new("Shop", "Handler", TypeAttributes.NotPublic)),
            () => _module.Resources.Add(new EmbeddedResource("schema.sql", ManifestResourceAttributes.Public, [1])),
        ];
        HashSet<string> hashes = [NamedInput.HashOf(Hashes().Declarations)];

        Assert.All(edits, edit =>
        {
            edit();
            Assert.True(hashes.Add(NamedInput.HashOf(Hashes().Declarations)));
        });
    }

    [Theory]
    [InlineData("<PayAsync>d__3", "<PayAsync>d__4", true)]
    [InlineData("<>c__DisplayClass3_0.<Map>b__3_1", "<>c__DisplayClass4_0.<Map>b__4_1", true)]
    [InlineData("<Map>b__3_1", "<Map>b__3_2", false)]
    [InlineData("<Map>b__1", "<Map>b__2", false)]
    public void A_generated_name_survives_a_new_method_above_it(string one, string other, bool isSame) =>
        Assert.Equal(isSame, MethodNumber.WithoutPositions(one) == MethodNumber.WithoutPositions(other));

    [Fact]
    public void An_anonymous_type_counts_by_its_properties_and_not_by_its_number()
    {
        var anonymous = new TypeDefinition(string.Empty, "<>f__AnonymousType0`1", TypeAttributes.NotPublic);
        var constructor = new MethodDefinition(".ctor", MethodAttributes.Public, _module.TypeSystem.Void);
        anonymous.Properties.Add(new("Name", PropertyAttributes.None, _module.TypeSystem.String));
        anonymous.Methods.Add(constructor);
        _module.Types.Add(anonymous);
        Extensions.Methods[0].Body.Instructions.Add(Instruction.Create(OpCodes.Newobj, constructor));
        int[] executed = [MethodNumber.Of(Extensions.Methods[0]), MethodNumber.Of(constructor)];
        (string both, string caller) = (HashOf(Hashes(), executed), HashOf(Hashes(), executed[0]));

        _module.Types.Remove(anonymous);
        anonymous.Name = "<>f__AnonymousType12`1";
        _module.Types.Add(anonymous);
        Assert.Equal(both, HashOf(Hashes(), executed));

        anonymous.Properties[0].Name = "Title";
        Assert.NotEqual(caller, HashOf(Hashes(), executed[0]));
    }

    // From 128 bytes on, the length of a name takes two bytes.
    [Theory]
    [InlineData(5)]
    [InlineData(66)]
    [InlineData(300)]
    public void An_attribute_counts_without_the_version_of_a_type_that_it_names(int length)
    {
        string original = TextOf('A', "1.0.0.0", 1);

        Assert.Equal(original, TextOf('A', "1.0.5700.0", 1));
        Assert.NotEqual(original, TextOf('B', "1.0.0.0", 1));
        Assert.NotEqual(original, TextOf('A', "1.0.0.0", 2));

        string TextOf(char letter, string version, int argument)
        {
            var blob = new System.Reflection.Metadata.BlobBuilder();
            blob.WriteUInt16(1);
            blob.WriteInt32(argument);
            blob.WriteSerializedString($"{new string(letter, length)}, Shop, Version={version}, Culture=neutral, PublicKeyToken=null");
            blob.WriteUInt16(0);
            return VersionlessNames.RemoveFromAttribute(blob.ToArray());
        }
    }

    private static string HashOf(CodeHashes code, params int[] methods) => NamedInput.HashOf(code.Of(new(methods, [])));

    private CodeHashes Hashes() => new([_module], new HashSet<string>());
}
