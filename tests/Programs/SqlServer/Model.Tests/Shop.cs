using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

public sealed class Item
{
    public int Id { get; set; }
    [Column(TypeName = "nvarchar(8)")] public string Code { get; set; }
    [Column(TypeName = "nvarchar(max)")] public string Exact { get; set; }
    [Column(TypeName = "varchar(12)")] public DayOfWeek Day { get; set; }
    [Column(TypeName = "money")] public decimal Cost { get; set; }
    [Column(TypeName = "datetime")] public DateTime Added { get; set; }
    [Column(TypeName = "date")] public DateTime Due { get; set; }
    [Column(TypeName = "image")] public byte[] Picture { get; set; }
    [Column(TypeName = "float")] public double Weight { get; set; }
    [Timestamp, Column(TypeName = "timestamp")] public byte[] Version { get; set; }
    [Precision(7)] public DateTimeOffset Seen { get; set; }
    public decimal Price { get; set; }
    public bool Retired { get; set; }
    public bool? Listed { get; set; }
    public Guid Token { get; set; }
    public string Label { get; set; }
    public int Number { get; set; }
    public int Hash { get; set; }
}

public sealed class Order
{
    public int Id { get; set; }
    [Timestamp] public ulong Version { get; set; }
    public Address Home { get; set; }
    public Address Work { get; set; }
    public List<string> Tags { get; set; } = [];
}

public sealed class Address
{
    [Required] public string City { get; set; }
}

public sealed class Note
{
    public int Id { get; set; }
}

public sealed class Shop(DbContextOptions<Shop> options) : DbContext(options)
{
    public DbSet<Item> Items => Set<Item>();

    public DbSet<Order> Orders => Set<Order>();

    protected override void OnModelCreating(ModelBuilder model)
    {
        model.UseCollation("SQL_Latin1_General_CP1_CI_AS").HasSequence<int>("Numbers", "shared").StartsAt(700);
        var item = model.Entity<Item>();
        item.Property(one => one.Exact).UseCollation("Latin1_General_CS_AS");
        item.Property(one => one.Added).HasDefaultValueSql("(dateadd(day, (1), getutcdate()))");
        item.Property(one => one.Listed).HasDefaultValueSql("(CONVERT([bit],(1)))");
        item.Property(one => one.Token).HasDefaultValueSql("NEWID()");
        item.Property(one => one.Number).HasDefaultValueSql("NEXT VALUE FOR shared.Numbers");
        item.Property(one => one.Label).HasComputedColumnSql("[Code] + N'-' + CAST(id + 1 AS nvarchar(9)) + ISNULL(Exact, '')");
        item.Property(one => one.Hash).HasComputedColumnSql("CHECKSUM([Code])");
        item.HasIndex(one => one.Code).HasDatabaseName("IX").IsUnique().HasFilter("([Retired]=(0))");
        item.ToTable(table => table.HasCheckConstraint("Valid", "Price >= 0 AND ([Code] LIKE '[a-z]%')"));
        item.HasData(new Item { Id = 5, Code = "bolt", Exact = "x", Due = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc) });
        var order = model.Entity<Order>().ToTable("Orders", table => table.IsTemporal());
        order.Property(one => one.Id).UseHiLo("order_keys");
        order.HasIndex(one => one.Version).HasDatabaseName("IX").IsClustered(false);
        order.OwnsOne(one => one.Home);
        order.OwnsOne(one => one.Work).ToJson();
    }
}

public sealed class Notes(Action<DbContextOptionsBuilder> configure) : DbContext
{
    protected override void OnConfiguring(DbContextOptionsBuilder options) => configure(options);

    protected override void OnModelCreating(ModelBuilder model) =>
        model.HasDefaultSchema("dbo").Entity<Note>().Property(one => one.Id).UseIdentityColumn(100, 5);
}

[DbContext(typeof(Shop)), Migration("20240101000000_Items")]
public sealed class AddItems : Migration
{
    protected override void Up(MigrationBuilder migration) => migration.Sql("CREATE TRIGGER Audit ON [Items] AFTER INSERT AS PRINT 1");
}

[DbContext(typeof(Notes)), Migration("20240102000000_Notes")]
public sealed class AddNotes : Migration
{
    protected override void Up(MigrationBuilder migration) => migration.InsertData("Note", "Id", 1);
}
