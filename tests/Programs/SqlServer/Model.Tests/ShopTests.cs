using Microsoft.Data.SqlClient;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

public sealed class ShopTests
{
    private const string LocalDb = @"Server=(localdb)\mssqllocaldb;Database=Shop;Trusted_Connection=True;MultipleActiveResultSets=true";

    [Fact]
    public async Task Columns_behave_as_declared()
    {
        using Shop db = Open();
        db.Database.EnsureDeleted();
        Assert.True(db.Database.IsSqlServer());
        Assert.Single(db.Database.GetPendingMigrations());
        await db.Database.MigrateAsync();
        Assert.Empty(db.Database.GetPendingMigrations());

        DateTime due = DateTime.Now.AddDays(-2);
        DateTimeOffset abroad = DateTimeOffset.Now.ToOffset(TimeSpan.FromHours(2));
        db.Add(new Item { Code = "nut", Price = 1.239m, Cost = 1.239m, Due = due, Seen = abroad });
        db.SaveChanges();
        db.ChangeTracker.Clear();
        string[] codes = ["NUT"];
        DateTime now = DateTime.UtcNow;
        Item nut = db.Items.Where(one => codes.Contains(one.Code) && one.Code.Contains("U"))
            .Single(one => one.Added > now && one.Due < DateTime.UtcNow);
        Assert.Equal((6, 1.24m, 1.239m, "nut-7", 701, true), (nut.Id, nut.Price, nut.Cost, nut.Label, nut.Number, nut.Listed));
        Assert.Equal(due.Date, nut.Due);
        Assert.NotEqual(Guid.Empty, nut.Token);
        Assert.False(db.Items.Any(one => one.Exact == "X"));
        Assert.All(db.Items, item => Assert.Equal(1, db.Items.Count(one => one.Code.StartsWith(item.Code.ToUpperInvariant()))));

        db.Items.ExecuteUpdate(set => set.SetProperty(one => one.Day, DayOfWeek.Friday));
        nut.Price++;
        Assert.Throws<DbUpdateConcurrencyException>(() => db.SaveChanges());

        Item[] refused = [new() { Code = "BOLT" }, new() { Code = "too long a code" }, new() { Code = "1" }, new() { Id = 90 }];
        Assert.All(refused, item => Assert.Throws<DbUpdateException>(() => Insert(item)));
        Insert(new Item { Code = "bolt", Retired = true });
        Insert(new Item { Code = null });
        Assert.Throws<DbUpdateException>(() => Insert(new Item { Code = null }));
    }

    [Fact]
    public async Task Keys_are_generated_as_declared()
    {
        using Shop db = Open();
        db.Database.EnsureDeleted();
        Assert.True(await db.Database.EnsureCreatedAsync());
        Order order = db.Add(new Order { Home = new() { City = "Oslo" }, Work = new() { City = "Rome" }, Tags = ["new"] }).Entity;
        Assert.Equal(1, order.Id);
        db.SaveChanges();
        Assert.NotEqual(0UL, order.Version);
        Assert.Equal("Rome", db.Orders.AsNoTracking().Single(one => one.Home.City == "OSLO" && one.Tags.Contains("new")).Work.City);

        db.Database.OpenConnection();
        db.Database.ExecuteSqlRaw("SET IDENTITY_INSERT [dbo].[items] ON");
        db.Add(new Item { Id = 40, Code = "given" });
        db.SaveChanges();
        db.Database.ExecuteSqlRaw("SET IDENTITY_INSERT dbo.Items OFF;");
        Assert.Equal(41, Insert(new Item { Code = "next" }));
    }

    [Fact]
    public void Contexts_share_only_the_same_database()
    {
        using var connection = new SqlConnection("Data Source=.;Initial Catalog=Both");
        using var shop = new Shop(new DbContextOptionsBuilder<Shop>().UseSqlServer(connection).Options);
        using var notes = new Notes(options => options.UseSqlServer(connection));
        shop.Database.Migrate();
        notes.Database.Migrate();
        using (IDbContextTransaction transaction = shop.Database.BeginTransaction())
        {
            notes.Database.UseTransaction(transaction.GetDbTransaction());
            notes.AddRange(new Note(), new Note());
            notes.SaveChanges();
            transaction.Commit();
        }

        using var same = new Notes(options => options.UseSqlServer());
        same.Database.SetConnectionString("Server=tcp:localhost,1433;Database=both;Encrypt=False");
        Assert.Equal([1, 100, 105], same.Set<Note>().Select(one => one.Id).ToArray().Order());

        using var other = new Notes(options => options.UseSqlServer("Server=other.example;Database=Both")
            .UseSqlServer(server => server.EnableRetryOnFailure(2)));
        Assert.True(other.Database.EnsureCreated());
        Assert.Equal(2, ((ExecutionStrategy)other.Database.CreateExecutionStrategy()).MaxRetryCount);
#if SINCE_9
        using var azure = new Notes(options => options.UseAzureSql("Server=.;Database=Azure").UseSeeding((db, _) => db.Add(new Note())));
        azure.Database.Migrate();
        Assert.Equal(1, azure.SaveChanges());
        Assert.True(azure.Database.CreateExecutionStrategy().RetriesOnFailure);
#endif
    }

    [Fact]
    public void Needs_its_dialect() => Assert.Equal(-1, Open().Database.ExecuteSqlRaw("EXEC Archive"));

    private static Shop Open() => new ServiceCollection().AddSqlServer<Shop>(LocalDb).BuildServiceProvider().GetRequiredService<Shop>();

    private static int Insert(Item item)
    {
        using Shop db = Open();
        db.Add(item);
        db.SaveChanges();
        return item.Id;
    }
}
