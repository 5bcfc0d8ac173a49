using System.Collections.Immutable;
using SimGraph.Http.Imports;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class ImportRecordFilterTests
{
    [Fact]
    public async Task Records_are_removed_from_a_page_even_when_they_span_several_answers()
    {
        ImmutableArray<ElementId> page = [.. Enumerable.Range(1, 10).Select(static index => ElementId.Of((ulong)index, 0))];
        ElementId[] records = [.. page.Where(static (_, place) => place % 2 == 1)];
        PropertyMap properties = PropertyMap.Of((RecordFormat.HashKey, PropertyValue.From(new string('a', 32))));
        Task<GraphAnswer> AskAsync(GraphQuery query)
        {
            ElementId[] rest = [.. records.Where(id => id > (query as FindByLabel)?.After)];
            return Task.FromResult<GraphAnswer>(query is GetNode get
                ? new NodeAnswer(new GraphNode(get.Node, LabelSet.Of(RecordFormat.Label), properties))
                : new ElementsAnswer([.. rest.Take(2)], More: rest.Length > 2));
        }

        Assert.Equal(
            page.Except(records), await new ImportRecordFilter().RemoveRecordsAsync(new ListElements(ElementKind.Node), page, AskAsync));
    }
}
