using System.Globalization;
using Microsoft.VisualStudio.TestPlatform.ObjectModel;

namespace SimGraph.TestRunner.MSTest;

/// <summary>Stores the test cases of a method in its key, because MSTest can discover only a whole assembly.</summary>
internal static class TestCaseKey
{
    private enum Kind
    {
        Text,
        Number,
        Flag,
        Texts,
        Pairs,
    }

    public static string Write(TestCase[] cases)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(cases.Length);
        foreach (TestCase testCase in cases)
        {
            WriteTexts(writer, [testCase.FullyQualifiedName, $"{testCase.ExecutorUri}", testCase.DisplayName, $"{testCase.Id}"]);
            List<KeyValuePair<TestProperty, object?>> properties =
                [.. testCase.GetProperties().Where(static pair => IsStored(pair.Value))];
            writer.Write(properties.Count);
            foreach ((TestProperty property, object? value) in properties.OrderBy(static pair => pair.Key.Id, StringComparer.Ordinal))
            {
                writer.Write(property.Id);
                writer.Write((int)property.Attributes);
                WriteValue(writer, value!);
            }
        }

        return Convert.ToBase64String(stream.ToArray());
    }

    public static IEnumerable<TestCase> Read(string key, string source)
    {
        using var reader = new BinaryReader(new MemoryStream(Convert.FromBase64String(key)));
        for (int cases = reader.ReadInt32(); cases > 0; cases--)
        {
            string?[] head = ReadTexts(reader);
            var testCase = new TestCase(head[0]!, new Uri(head[1]!), source) { DisplayName = head[2]!, Id = Guid.Parse(head[3]!) };
            for (int properties = reader.ReadInt32(); properties > 0; properties--)
            {
                string id = reader.ReadString();
                var attributes = (TestPropertyAttributes)reader.ReadInt32();
                object value = ReadValue(reader);
                testCase.SetPropertyValue(
                    TestProperty.Find(id) ?? TestProperty.Register(id, id, value.GetType(), attributes, typeof(TestCase)), value);
            }

            yield return testCase;
        }
    }

    private static bool IsStored(object? value) => value is string or int or bool or string[] or KeyValuePair<string, string>[];

    private static void WriteValue(BinaryWriter writer, object value)
    {
        (Kind Kind, string?[] Texts) stored = value switch
        {
            int number => (Kind.Number, [number.ToString(CultureInfo.InvariantCulture)]),
            bool flag => (Kind.Flag, [flag.ToString()]),
            string[] texts => (Kind.Texts, texts),
            KeyValuePair<string, string>[] pairs => (Kind.Pairs, [.. pairs.SelectMany(static pair => new[] { pair.Key, pair.Value })]),
            _ => (Kind.Text, [(string)value]),
        };
        writer.Write((byte)stored.Kind);
        WriteTexts(writer, stored.Texts);
    }

    private static object ReadValue(BinaryReader reader) => ((Kind)reader.ReadByte(), ReadTexts(reader)) switch
    {
        (Kind.Number, var texts) => int.Parse(texts[0]!, CultureInfo.InvariantCulture),
        (Kind.Flag, var texts) => bool.Parse(texts[0]!),
        (Kind.Texts, var texts) => texts,
        (Kind.Pairs, var texts) => texts.Chunk(2).Select(static pair => KeyValuePair.Create(pair[0]!, pair[1]!)).ToArray(),
        (_, var texts) => texts[0]!,
    };

    private static void WriteTexts(BinaryWriter writer, string?[] texts)
    {
        writer.Write7BitEncodedInt(texts.Length);
        foreach (string? text in texts)
        {
            writer.Write(text ?? string.Empty);
            writer.Write(text is null);
        }
    }

    private static string?[] ReadTexts(BinaryReader reader) =>
    [
        .. Enumerable.Range(0, reader.Read7BitEncodedInt())
            .Select(_ => (reader.ReadString(), reader.ReadBoolean()) is (var text, false) ? text : null),
    ];
}
